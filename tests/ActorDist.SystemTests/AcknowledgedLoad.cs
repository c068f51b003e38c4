using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Requests;
using ActorDist.Verification.Judgements;
using Xunit;

namespace ActorDist.SystemTests;

/// <summary>
/// Requests that a test sends before and while it breaks something, and the check afterwards that nothing acknowledged was lost and
/// nothing was executed twice.
/// </summary>
internal sealed class AcknowledgedLoad
{
    private const int Before = 150;
    private const int During = 150;

    // Spreads the requests over more time than any failover of the lab profile takes. After the failover, the rest are sent at once.
    private static readonly TimeSpan Gap = TimeSpan.FromSeconds(20) / During;

    /// <summary>Tests share clusters. These seeds are far from those of their other requests.</summary>
    private static int _seed = 1_000_000;

    private readonly RequestFlow _flow;
    private readonly IReadOnlyList<ScalingRequest> _requests;
    private readonly TaskCompletionSource _over = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private string[] _known = [];
    private Task _traffic = Task.CompletedTask;

    private AcknowledgedLoad(RequestFlow flow)
    {
        _flow = flow;
        _requests = [.. Workload.Audited(Interlocked.Increment(ref _seed), groups: 12).Take(Before + During)];
    }

    /// <summary>Sends the first requests, so that every shard is in use, and sends the rest in the background.</summary>
    public static async Task<AcknowledgedLoad> StartAsync(
        RealCluster cluster, IReadOnlyList<NodeProcess> targets, CancellationToken cancellation)
    {
        var load = new AcknowledgedLoad(new RequestFlow([.. targets.Select(node => node.Client)], cluster.Clock) { Auditor = new Auditor() });
        await load._flow.SendAsync(load._requests.Take(Before).ToAsyncEnumerable(), cancellation);
        load._known = [.. load._flow.Acknowledged.Keys];
        load._traffic = load._flow.SendAsync(
            RequestFlow.PacedAsync(load._requests.Skip(Before), Gap, load._over.Task, cancellation), cancellation);
        return load;
    }

    /// <summary>Waits until every earlier request can be read through a survivor. Fails at the deadline.</summary>
    public async Task AllShardsAnswerAsync(IReadOnlyList<NodeProcess> survivors, CancellationToken cancellation) => Assert.True(
        await FailoverProbe.WaitAsync(_known, [.. survivors.Select(node => node.Client)], RealCluster.Deadline, cancellation),
        $"Not every shard answers again within {RealCluster.Deadline.TotalSeconds:0} s.");

    /// <summary>The number of acknowledged requests that were sent after this time on the cluster's clock.</summary>
    public int AcknowledgedSince(TimeSpan at) => _flow.Acknowledged.Values.Count(acknowledged => acknowledged.SentAt >= at);

    /// <summary>
    /// Sends the remaining requests. Then checks on every survivor that each request was acknowledged and changed its group once.
    /// </summary>
    public async Task HoldsOnAsync(IReadOnlyList<NodeProcess> survivors, CancellationToken cancellation)
    {
        _over.SetResult();
        await _traffic;

        Assert.Empty(_flow.WrongAnswers);
        Assert.Equal(_requests.Count, _flow.Acknowledged.Count);
        var audit = (await _flow.Auditor!.FinishAsync(survivors, cloud: null, cancellation)).Judgement;
        Assert.True(audit.Verdict == Verdict.Held, audit.Sentence);
    }
}
