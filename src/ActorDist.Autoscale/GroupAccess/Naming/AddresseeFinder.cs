using System.Text;
using ActorDist.Autoscale.Groups;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Idempotency;

namespace ActorDist.Autoscale.GroupAccess.Naming;

/// <summary>
/// Resolves group, policy and webhook names to IDs. Idempotency records are kept per group, and a name can be reassigned or deleted before
/// a retry. So the first resolution is stored under the idempotency key, and retries reuse it. That includes a name with no match or
/// several, because a late copy of the rejected request could otherwise reach a group that was created since.
/// </summary>
internal sealed class AddresseeFinder(GroupFinder groups, GroupReads reads, NamedEffects? effects)
{
    /// <inheritdoc cref="ScalingGroups.AddresseeAsync"/>
    public async Task<Addressee> FindAsync(string group, string? policy, string? webhook, string? key)
    {
        if (key is null || effects is null)
            return await LookAsync(group, policy, webhook);

        var scope = ScopeOf(group, policy, webhook);
        EffectClaim choice;
        try
        {
            choice = await effects.ChooseAsync(
                scope, key, request: default, async () => Encode(await LookAsync(group, policy, webhook), group, policy, webhook));
        }
        catch (AmbiguousNameException ambiguous)
        {
            choice = await effects.RejectAsync(scope, key, ambiguous.Message);
        }

        if (choice.Standing != ClaimStanding.Answered)
            throw new QuorumUnavailableException(choice.Reason);
        if (choice.Rejection is { } rejection)
            throw new AmbiguousNameException(rejection);
        return Decode(choice.Answer.Span);
    }

    /// <summary>The group that a name resolved to in an earlier tenant API call with this key, or null if there was no such call.</summary>
    public async Task<string?> RecallAsync(string tenant, string group, string key)
    {
        if (effects is null)
            return null;
        var isBare = !group.Contains('/', StringComparison.Ordinal);
        var scope = ScopeOf(isBare ? $"{tenant}/{group}" : group, policy: null, webhook: null);
        var choice = await effects.RecallAsync(scope, key);
        if (choice.Standing != ClaimStanding.Answered)
            throw new QuorumUnavailableException(choice.Reason);

        // A bare name may mean another tenant's group.
        return choice.Answer.IsEmpty
            || (isBare && (await groups.FindAsync(group))?.StartsWith($"{tenant}/", StringComparison.Ordinal) == false)
            ? null
            : Encoding.UTF8.GetString(choice.Answer.Span).Split(' ')[0];
    }

    private static string ScopeOf(string group, string? policy, string? webhook) => $"addressee of {group}\n{policy}\n{webhook}";

    /// <summary>Writes the three IDs. A part that the request named, and that was not found, gets the <see cref="AbsentId"/>.</summary>
    private static byte[] Encode(Addressee found, string group, string? policy, string? webhook)
    {
        var groupId = found.Group.Length > 0 ? found.Group : AbsentId.GroupFor(group);
        return Encoding.UTF8.GetBytes($"{groupId} {IdOf(policy, found.Policy)} {IdOf(webhook, found.Webhook)}");

        static Guid IdOf(string? called, Guid id) => called is not null && id == Guid.Empty ? AbsentId.Value : id;
    }

    private static Addressee Decode(ReadOnlySpan<byte> stored)
    {
        var parts = Encoding.UTF8.GetString(stored).Split(' ');
        var group = parts[0];
        var policy = Guid.Parse(parts[1]);
        var webhook = Guid.Parse(parts[2]);
        if (AbsentId.IsGroup(group))
            return new Addressee(GroupOutcome.NoSuchGroup);
        if (policy == AbsentId.Value)
            return new Addressee(GroupOutcome.NoSuchPolicy, group);
        if (webhook == AbsentId.Value)
            return new Addressee(GroupOutcome.NoSuchWebhook, group, policy);
        return new Addressee(GroupOutcome.Done, group, policy, webhook);
    }

    private async Task<Addressee> LookAsync(string group, string? policy, string? webhook)
    {
        if (await groups.FindAsync(group) is not { } name)
            return new Addressee(GroupOutcome.NoSuchGroup);
        if (policy is null)
            return new Addressee(GroupOutcome.Done, name);
        if (await reads.ReadAsync(name) is not { } state)
            return new Addressee(GroupOutcome.NoSuchGroup);
        if (Called.Find(state.Policies, policy, one => one.Id, one => one.Draft.Name, "policies") is not { } meant)
            return new Addressee(GroupOutcome.NoSuchPolicy, name);
        return webhook is null ? new Addressee(GroupOutcome.Done, name, meant.Id)
            : Called.Find(meant.Webhooks, webhook, one => one.Id, one => one.Name, "webhooks") is { } hook ? new Addressee(GroupOutcome.Done, name, meant.Id, hook.Id)
            : new Addressee(GroupOutcome.NoSuchWebhook, name, meant.Id);
    }
}
