using ActorDist.Autoscale.Groups;
using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Autoscale.Tenants;

/// <summary>The groups of a tenant, oldest first. Immutable.</summary>
internal sealed record TenantState(IReadOnlyList<TenantGroup> Groups)
{
    private const byte Format = 1;

    /// <summary>Legacy idempotency records, written before registers supported idempotency keys.</summary>
    public RememberedKeys Keys { get; init; } = RememberedKeys.Empty;

    /// <summary>Decodes a tenant. Empty input yields a tenant without groups.</summary>
    /// <exception cref="FormatException">The bytes are not a tenant of a known format.</exception>
    public static TenantState Decode(ReadOnlyMemory<byte> encoded)
    {
        if (encoded.IsEmpty)
            return new TenantState([]);
        var buffer = encoded.Span;
        var reader = new SpanReader(buffer);
        var format = reader.Byte("tenant format");
        if (format != Format)
            throw new FormatException($"tenant format {format} is not known; this node reads format {Format}");
        var groups = new TenantGroup[reader.Count("groups", GroupLimits.MaxGroups)];
        for (var i = 0; i < groups.Length; i++)
            groups[i] = new TenantGroup(reader.Id(buffer, "group"), reader.NonNegative("added"));
        var keys = RememberedKeys.ReadFrom(ref reader, encoded);
        reader.End("tenant");
        return new TenantState(groups) { Keys = keys };
    }

    /// <summary>Encodes the tenant.</summary>
    public byte[] Encode() => GroupWire.Encode(this, static (TenantState tenant, ref SpanWriter writer) =>
    {
        writer.Byte(Format);
        writer.Unsigned((ulong)tenant.Groups.Count);
        foreach (var group in tenant.Groups)
        {
            writer.Id(group.Id);
            writer.Unsigned((ulong)group.AddedMs);
        }

        tenant.Keys.WriteTo(ref writer);
    });

    internal (TenantOutcome Outcome, Guid GroupId, TenantState? Changed) Add(TenantCommand.Add add)
    {
        var stamp = add.Stamp;
        if (Keys.Find(stamp.Key) is { } known)
        {
            // The record's RequestId field holds the original group ID, so every retry gets the same group.
            return known.BodyHash != stamp.BodyHash
                ? (TenantOutcome.KeyReused, add.GroupId, null)
                : (Groups.Any(group => group.Id == known.RequestId) ? TenantOutcome.Repeated : TenantOutcome.RepeatedAndGone,
                    known.RequestId,
                    null);
        }

        if (Groups.Count >= GroupLimits.MaxGroups)
            return (TenantOutcome.TooManyGroups, add.GroupId, null);
        return (TenantOutcome.Done, add.GroupId, new TenantState([.. Groups, new TenantGroup(add.GroupId, stamp.NowMs)]) { Keys = Keys.Since(stamp.NowMs) });
    }

    internal TenantState? Remove(Guid groupId) => Groups.Any(group => group.Id == groupId)
        ? this with { Groups = [.. Groups.Where(group => group.Id != groupId)] }
        : null;
}

/// <summary>A group in its tenant's list.</summary>
/// <param name="Id">The group.</param>
/// <param name="AddedMs">When it was added, Unix time in milliseconds.</param>
internal sealed record TenantGroup(Guid Id, long AddedMs);
