using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Registers.Reports;

/// <summary>Questions that any node answers about its own replica.</summary>
internal static class ReplicaProtocol
{
    /// <summary>Requests the replica's status as a <see cref="ReplicaReport"/>.</summary>
    public sealed record AskReport : IRegistersMessage
    {
        private AskReport()
        {
        }

        public static AskReport Instance { get; } = new();
    }

    /// <summary>Answer to <see cref="AskReport"/>.</summary>
    /// <param name="Content">The replica's status.</param>
    /// <param name="SpareBytes">The free bytes above its disk's reserve, or null if it does not report them.</param>
    public sealed record Report(ReplicaReport Content, long? SpareBytes = null) : IRegistersMessage;

    /// <summary>Requests a register's local consensus state. The reply is an <see cref="Inspection"/>.</summary>
    public sealed record Inspect(RegisterKey Key) : IRegistersMessage;

    /// <summary>Answer to <see cref="Inspect"/>.</summary>
    public sealed record Inspection(RegisterInspection Content) : IRegistersMessage;

    /// <summary>Requests a page of stored keys. The reply is <see cref="Keys"/>.</summary>
    /// <param name="Kind">The register kind.</param>
    /// <param name="After">The name to continue after. Empty for the first page.</param>
    /// <param name="Limit">The maximum number of keys.</param>
    public sealed record ListKeys(string Kind, string After, int Limit) : IRegistersMessage;

    /// <summary>The reply to <see cref="ListKeys"/>: a page of one replica's names, in byte order.</summary>
    public sealed record Keys(ReplicaId Replica, IReadOnlyList<string> Names, bool IsLast) : IRegistersMessage;
}
