namespace ActorDist.Management.Overview;

/// <summary>The messages that collect the nodes' reports.</summary>
internal static class OverviewProtocol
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
