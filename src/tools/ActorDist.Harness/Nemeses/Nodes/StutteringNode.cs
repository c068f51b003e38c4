using ActorDist.Harness.Processes;

namespace ActorDist.Harness.Nemeses.Nodes;

/// <summary>
/// Pauses a node repeatedly. Each pause is long enough for the other nodes to bypass it, but too short for a request to time out, so
/// the node resumes with forwarded writes that have already completed elsewhere.
/// </summary>
internal sealed class StutteringNode(string name) : Fault(name, $"{name} paused repeatedly for 0.5 s")
{
    private static readonly TimeSpan Length = TimeSpan.FromMilliseconds(500);
    private readonly PausedNode _pause = new(name);

    /// <inheritdoc/>
    public override Task<string?> BeginAsync(FaultyCluster cluster, CancellationToken cancellation) => KeepUpAsync(cluster, cancellation);

    /// <inheritdoc/>
    public override async Task<string?> KeepUpAsync(FaultyCluster cluster, CancellationToken cancellation)
    {
        // An overlapping fault may have made the node shut down.
        if (cluster.Node(On).State == NodeState.Ended)
            return null;
        var seen = await _pause.BeginAsync(cluster, cancellation);
        await Task.Delay(Length, cancellation);
        await _pause.EndAsync(cluster, cancellation);
        await Task.Delay(Length, cancellation);
        return seen;
    }

    /// <inheritdoc/>
    public override Task<string?> EndAsync(FaultyCluster cluster, CancellationToken cancellation) => _pause.EndAsync(cluster, cancellation);
}
