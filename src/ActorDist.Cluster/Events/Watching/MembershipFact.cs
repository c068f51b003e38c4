using ActorDist.Core.Membership;
using ActorDist.Management.Membership;
using ActorDist.Management.Timelines;

namespace ActorDist.Cluster.Events.Watching;

/// <summary>A membership event that has no Lamport time yet.</summary>
internal sealed record MembershipFact(
    EventKind Kind, string Subject, string? From = null, string? Detail = null, EventFields? Fields = null)
{
    /// <summary>Whether this node learned the fact from a peer.</summary>
    public bool IsLearned { get; init; }

    /// <summary>
    /// Whether this node observed or decided the fact and tells its peers. A decision based on their votes is also learned.
    /// </summary>
    public bool IsAnnounced { get; init; }

    /// <summary>The wall time at which this node saw it.</summary>
    public DateTimeOffset Time { get; init; }

    /// <summary>The fact for a change in the evidence of a crash, or null if that state is not recorded.</summary>
    public static MembershipFact? Of(EvidenceRow row, string self)
    {
        var refused = $"refused {Names(row.RefusedBy)}";
        var fact = row.State switch
        {
            EvidenceState.Probing => new MembershipFact(
                EventKind.CrashSuspected, row.Name, Detail: row.Reason, Fields: new() { LostConnection = row.LostConnection }),
            EvidenceState.Refused => new(EventKind.CrashRefused, row.Name, row.RefusedBy[0], refused),
            EvidenceState.Vetoed => new(EventKind.CrashVetoed, row.Name, row.VetoedBy[0], $"vetoed by {Names(row.VetoedBy)}; {refused}"),
            EvidenceState.Decided => new(
                EventKind.CrashDecided, row.Name, row.DecidedBy, $"{refused}; vetoed by nobody", new() { RefusedBy = row.RefusedBy }),
            _ => null,
        };
        return fact is null ? null : fact with
        {
            IsLearned = !row.RefusedBy.Concat(row.VetoedBy).Append(row.DecidedBy ?? self).All(IsSelf),
            IsAnnounced = IsSelf(fact.From),
        };

        bool IsSelf(string? name) => string.Equals(name, self, StringComparison.Ordinal);
    }

    private static string Names(IReadOnlyList<string> names) => names.Count == 0 ? "nobody" : string.Join(", ", names);
}
