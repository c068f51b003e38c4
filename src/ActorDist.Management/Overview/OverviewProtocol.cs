namespace ActorDist.Cluster.Overview;

/// <summary>The messages that collect the nodes' reports.</summary>
public static class OverviewProtocol
{
    /// <summary>Marks the remote messages that <see cref="OverviewSerializer"/> handles.</summary>
    public interface IOverviewMessage;

    /// <summary>Asks a node for its <see cref="NodeReport"/>.</summary>
    public sealed record Ask : IOverviewMessage
    {
        /// <summary>The singleton instance.</summary>
        public static Ask Instance { get; } = new();
    }
}
