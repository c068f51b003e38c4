using ActorDist.Cluster.Quorum;

namespace ActorDist.Node.Http.Bodies;

/// <summary>The JSON responses of the quorum store routes.</summary>
internal static class QuorumJson
{
    /// <summary>An object: its siblings, a readable version vector, the context for the next write, and the replicas' replies.</summary>
    public sealed record ObjectBody(
        string Key,
        IReadOnlyList<SiblingBody> Siblings,
        string? Clock,
        string? Context,
        IReadOnlyList<AnswerBody> Replicas,
        string? Warning);

    /// <summary>
    /// One value, as text if it is valid UTF-8 or else as base64. It has its dot, or its timestamp under last-write-wins.
    /// </summary>
    public sealed record SiblingBody(string? Value, string? Base64, string? Dot, string? WrittenAt);

    /// <summary>One replica's reply to a request.</summary>
    public sealed record AnswerBody(string Node, string? StandsFor, string Answer, bool Repaired);

    /// <summary>A request that failed (certainly nothing was written) or is unknown (it may be on some replicas).</summary>
    public sealed record QuorumNotDoneBody(string Outcome, string Error, IReadOnlyList<AnswerBody> Replicas)
    {
        /// <summary>False if repeating the request cannot help. Otherwise absent.</summary>
        public bool? Retryable { get; init; }
    }

    /// <summary>Each replica's copy of an object, with the key's preference list.</summary>
    public sealed record PlacementBody(
        string Key, IReadOnlyList<QuorumPlace> PreferenceList, IReadOnlyList<QuorumInspection> Inspections);

    /// <summary>The report of every node that answered.</summary>
    public sealed record ReportsBody(IReadOnlyList<QuorumReport> Nodes);

    /// <summary>The anti-entropy results of the replicas that responded.</summary>
    public sealed record RepairsBody(IReadOnlyList<QuorumRepair> Repairs);
}
