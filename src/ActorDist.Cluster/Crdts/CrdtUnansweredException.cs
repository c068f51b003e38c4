using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Crdts;

/// <summary>Too few replicas answered a read for its consistency level.</summary>
internal sealed class CrdtUnansweredException(string message) : Exception(message)
{
    /// <summary>A level that could succeed instead, or null if this node itself cannot serve the request.</summary>
    internal string? WeakerLevel { get; init; }

    internal static CrdtUnansweredException NotRead(string subject, CrdtLevel level) => level == CrdtLevel.All
        ? new($"{subject} was not read from all in time") { WeakerLevel = "majority" }
        : new($"{subject} was not read from a majority in time") { WeakerLevel = "local" };

    /// <summary>The error for a client that chose the level of this read.</summary>
    internal CrdtUnansweredException ToFailedRead() => new(Message + Offer("r", "a value that may be older"));

    /// <summary>The outcome of an update that needed this read, and so was not applied.</summary>
    internal CrdtOutcome ToFailedUpdate() =>
        new(OutcomeKind.Failed, $"nothing was changed: {Message}{Offer("w", "an update that fewer disks hold at first")}");

    private string Offer(string option, string result) =>
        WeakerLevel is { } level ? $". For {result}, pass -{option} {level} (in HTTP, ?{option}={level})" : "";
}
