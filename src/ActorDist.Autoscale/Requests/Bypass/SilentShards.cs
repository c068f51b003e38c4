using Akka.Actor;
using Akka.Cluster.Sharding;

namespace ActorDist.Autoscale.Requests.Bypass;

/// <summary>Tells a silent owner from a busy one, by probes that cost far less than a request. Thread-safe.</summary>
/// <remarks>A probe takes the path of a request, so it also stays unanswered while the shard has no owner or no coordinator.</remarks>
internal sealed class SilentShards(IActorRef region, int shards)
{
    /// <summary>
    /// A probe's timeout is counted in steps. If this node is itself paused or short of CPU time, the steps take longer.
    /// </summary>
    private const int Steps = 12;

    private static readonly TimeSpan Step = TimeSpan.FromMilliseconds(50);

    /// <summary>A silent shard is probed about this often. After that, only a new request asks again.</summary>
    private const int MaxProbes = 30;

    private static readonly TimeSpan ProbeInterval = TimeSpan.FromSeconds(1);

    private readonly ScalingRequestExtractor _extractor = new(shards);
    private readonly Lock _gate = new();

    /// <summary>The shards with an unanswered probe. A task completes with true when its shard counts as silent.</summary>
    private readonly Dictionary<string, Task<bool>> _probed = new(StringComparer.Ordinal);

    /// <summary>Whether the request's shard has missed a probe, and has not answered since.</summary>
    public bool IsSilent(string requestId)
    {
        lock (_gate)
            return _probed.Count > 0 && _probed.GetValueOrDefault(ShardOf(requestId)) is { IsCompleted: true };
    }

    /// <summary>Returns whether the shard actor is silent. It answers this message of Akka's from memory, in every release.</summary>
    public Task<bool> PingAsync(string requestId) => ProbeAsync(requestId, new ShardRegion.StartEntity(requestId));

    /// <summary>Returns whether the owner leaves a lookup unanswered, as it does if it reaches this node but no majority.</summary>
    public Task<bool> LookUpAsync(string requestId)
    {
        // The request's own entity would answer only after its write.
        var shard = ShardOf(requestId);
        var neighbour = Enumerable.Range(0, int.MaxValue).Select(number => $"owner-probe-{number}")
            .First(id => string.Equals(ShardOf(id), shard, StringComparison.Ordinal));
        return ProbeAsync(requestId, new ScalingRequestProtocol.Show(neighbour));
    }

    /// <summary>
    /// An unknown outcome starts a lookup, because the owner may reach no majority. Otherwise the client's retry would begin its wait anew.
    /// </summary>
    public void Learn(ScalingRequestProtocol.Reply reply)
    {
        if (reply.Outcome == ScalingRequestProtocol.Outcome.Unknown)
            _ = LookUpAsync(reply.RequestId);
    }

    /// <summary>The requests of one shard share a probe.</summary>
    private Task<bool> ProbeAsync(string requestId, object probe)
    {
        var isSilent = new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (_gate)
        {
            if (!_probed.TryAdd(ShardOf(requestId), isSilent.Task))
                return _probed[ShardOf(requestId)];
        }

        _ = WatchAsync(requestId, probe, isSilent);
        return isSilent.Task;
    }

    private async Task WatchAsync(string requestId, object probe, TaskCompletionSource<bool> isSilent)
    {
        try
        {
            var asker = ActorRefs.NoSender;
            Task answer = region.Ask<object>(
                sender =>
                {
                    asker = sender;
                    return probe;
                },
                MaxProbes * ProbeInterval,
                CancellationToken.None);
            for (var step = 0; step < Steps && !answer.IsCompleted; step++)
                await answer.WaitAsync(Step).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

            while (!answer.IsCompleted)
            {
                isSilent.TrySetResult(true);
                region.Tell(probe, asker);
                await answer.WaitAsync(ProbeInterval).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
        finally
        {
            lock (_gate)
                _probed.Remove(ShardOf(requestId));
            isSilent.TrySetResult(false);
        }
    }

    private string ShardOf(string requestId) => _extractor.ShardId(requestId, messageHint: null);
}
