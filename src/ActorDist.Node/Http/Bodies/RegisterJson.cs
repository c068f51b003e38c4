using System.Text.Json.Serialization;
using ActorDist.Cluster.Registers;

namespace ActorDist.Node.Http.Bodies;

/// <summary>The JSON bodies of the register and replica routes.</summary>
internal static class RegisterJson
{
    /// <summary>A value, as text if it is valid UTF-8 or else as base64. Stale reads include the ages, if known.</summary>
    public sealed record ValueBody(
        string Key,
        string? Value,
        string? Base64,
        long? Version,
        long? AgeMs,
        long? QuorumContactMs);

    /// <summary>The answer of a compare-and-swap.</summary>
    public sealed record SwappedBody(string Key, long? Version);

    /// <summary>The answer of an increment.</summary>
    public sealed record IncrementedBody(string Key, long Value, long? Version);

    /// <summary>The answer of an append.</summary>
    public sealed record AppendedBody(string Key, long Length, long? Version);

    /// <summary>The reason why an operation was rejected, and the register's version at that time.</summary>
    public sealed record ProblemBody(string Error, long? Version);

    /// <summary>An operation that failed (certainly not done) or is unknown (may or may not have been done).</summary>
    public sealed record NotDoneBody(string Outcome, string Error);

    /// <summary>The body of an increment.</summary>
    [JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
    public sealed record IncrementBody(long Delta = 1);

    /// <summary>The body of a compare-and-swap, as text.</summary>
    [JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
    public sealed record SwapBody(string Expected, string Value);

    /// <summary>A register's state on each replica that responded.</summary>
    public sealed record InspectionsBody(string Key, IReadOnlyList<RegisterInspection> Inspections);

    /// <summary>A request to add or remove replicas by node name, or to cancel the running change.</summary>
    [JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
    [method: JsonConstructor]
    public sealed record ChangeBody(IReadOnlyList<string>? Add = null, IReadOnlyList<string>? Remove = null, bool? Cancel = null)
    {
        /// <summary>Removes silent replicas even if they may hold every copy of some quorum objects.</summary>
        public bool? Force { get; init; }
    }

    /// <summary>The replicas: the configuration that this node knows, and the report of every node that answered.</summary>
    public sealed record ReplicasBody(
        string Cluster,
        long Epoch,
        IReadOnlyList<string> Replicas,
        bool Joint,
        string? WaitingFor,
        IReadOnlyList<ReportBody> Reports)
    {
        /// <summary>In the reply to a change: the replicas that were unreachable. Keep their disks until they are back.</summary>
        public IReadOnlyList<string>? PassedOver { get; init; }
    }

    /// <summary>A node's answer about its replica; see <see cref="ReplicaReport"/>.</summary>
    public sealed record ReportBody(
        string Node,
        string Replica,
        string Cluster,
        long Epoch,
        string Configuration,
        bool IsMember,
        long? Copied,
        bool CopyDone,
        int BusyRegisters,
        long? QuorumContactMs);
}
