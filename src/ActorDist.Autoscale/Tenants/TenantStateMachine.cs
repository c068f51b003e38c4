using ActorDist.Autoscale.Groups;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;

namespace ActorDist.Autoscale.Tenants;

/// <summary>
/// Stores a tenant's list of groups (register kind <c>autoscale-tenant</c>). The group limit is checked atomically with each addition, so
/// concurrent creations cannot exceed it.
/// </summary>
/// <remarks>
/// A group is listed before it is created and unlisted after it is deleted. An interrupted creation therefore leaves an entry without a
/// group. Old entries of this kind are removed when the tenant reaches its limit.
/// </remarks>
internal sealed class TenantStateMachine : IStateMachine
{
    /// <summary>The key prefix, as in <c>autoscale-tenant/TENANT</c>.</summary>
    public const string KindName = "autoscale-tenant";

    /// <summary>The age in milliseconds after which an entry without a group is considered abandoned.</summary>
    public const long AbandonedMs = 10 * 60 * 1000;

    /// <inheritdoc/>
    public string Kind => KindName;

    /// <summary>Returns a tenant's register key.</summary>
    /// <exception cref="FormatException">The tenant name is invalid.</exception>
    public static RegisterKey KeyOf(string tenant) => new(KindName, Checked(tenant));

    /// <summary>Validates a tenant name and returns it.</summary>
    /// <exception cref="FormatException">The tenant name is invalid.</exception>
    public static string Checked(string tenant)
    {
        if (tenant.Length is 0 or > GroupLimits.MaxTenant)
            throw new FormatException($"a tenant has 1 to {GroupLimits.MaxTenant} characters; this one has {tenant.Length}");
        return IsValid(tenant)
            ? tenant
            : throw new FormatException("a tenant has only the characters A-Z a-z 0-9 . _ -");
    }

    internal static bool IsValid(string tenant) =>
        tenant.Length is > 0 and <= GroupLimits.MaxTenant && tenant.All(c => char.IsAsciiLetterOrDigit(c) || c is '.' or '_' or '-');

    /// <inheritdoc/>
    public bool IsRead(ReadOnlySpan<byte> body) => TenantCommand.Decode(body) is TenantCommand.Get;

    /// <inheritdoc/>
    public Transition Apply(in Snapshot current, ReadOnlyMemory<byte> body)
    {
        var tenant = TenantState.Decode(current.Exists ? current.Content : default);
        switch (TenantCommand.Decode(body.Span))
        {
            case TenantCommand.Add add:
                var (outcome, groupId, changed) = tenant.Add(add);
                var reply = new TenantReply(outcome, groupId).Encode();
                return changed is null ? Transition.Unchanged(reply) : Transition.Changed(changed.Encode(), reply);
            case TenantCommand.Remove remove:
                var done = new TenantReply(TenantOutcome.Done, remove.GroupId).Encode();
                return tenant.Remove(remove.GroupId) is { } without
                    ? Transition.Changed(without.Encode(), done)
                    : Transition.Unchanged(done);
            case TenantCommand.Touch when current.Exists:
                return Transition.Changed(current.Content, default);
            default:
                return Transition.Unchanged(current.Content);
        }
    }
}
