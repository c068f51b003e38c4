using System.Diagnostics;
using ActorDist.Course.Experiments.Stores;
using ActorDist.Harness.Links;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Reports;
using ActorDist.Harness.Requests;
using ActorDist.Harness.Runs;
using Verdict = ActorDist.Verification.Judgements.Verdict;

namespace ActorDist.Course.Tour;

/// <summary>
/// Background clients that use both stores on each node while the user injects faults. Their history can be checked on demand. Scaling
/// requests run alongside them to keep shards allocated.
/// </summary>
internal sealed class FreePlay(ClusterHome home, ILinks links, OperationFeed feed) : IAsyncDisposable
{
    /// <summary>The name in the experiment list.</summary>
    public const string Name = "free-play";

    /// <summary>The guarantee under test.</summary>
    public const string Claim = "Whatever you break, the registers stay linearizable.";

    /// <summary>A few operations per second and node: enough to watch, and few enough to check minutes of history.</summary>
    private static readonly TimeSpan Think = TimeSpan.FromMilliseconds(500);

    /// <summary>The gap between scaling requests. It is short, so that an orphaned shard gets a request within seconds.</summary>
    private static readonly TimeSpan RequestGap = TimeSpan.FromMilliseconds(100);

    private const int Requests = 500;

    private int _take;
    private CancellationTokenSource? _stop;
    private Task _clients = Task.CompletedTask;
    private StoreHistory? _registers;
    private StoreHistory? _quorum;

    /// <summary>Shows the operations.</summary>
    public OperationFeed Feed => feed;

    /// <summary>The record since the clients last started.</summary>
    public RunRecorder Recorder { get; private set; } = new(new DemoTimeline(silent: true));

    /// <summary>Starts the clients. The seed names their keys, so it must be new to the cluster.</summary>
    public void Begin(int seed)
    {
        feed.Begin();
        Recorder = new RunRecorder(new DemoTimeline(silent: true)) { Seen = feed.Take };
        Recorder.Phase(Name);
        var cluster = new ExperimentCluster(home, links, Recorder, _take = seed);
        _stop = new CancellationTokenSource();
        (_registers, _quorum) = (Recorder.Store("registers", cluster.Nodes.Count, static node => node), Recorder.Store("quorum", cluster.Nodes.Count, static node => node));
        _clients = Task.WhenAll(
            new StoreClients(cluster, new ConsensusRegisters(cluster), _registers, areMoving: false) { Think = Think }.RunAsync(_stop.Token),
            new StoreClients(cluster, new QuorumRegisters(cluster), _quorum, areMoving: false) { Think = Think }.RunAsync(_stop.Token),
            ScaleAsync(cluster, _stop.Token));
    }

    /// <summary>Ends the clients.</summary>
    public async Task EndAsync()
    {
        if (_stop is null)
            return;
        await _stop.CancelAsync();
        await _clients;
        _stop.Dispose();
        _stop = null;
    }

    /// <summary>Checks the histories and writes the report. The clients must have stopped.</summary>
    public Finding Judge(RunFolder folder, IReadOnlyList<string> nodes)
    {
        var finding = Judge();
        var began = DateTimeOffset.UtcNow - TimeSpan.FromMicroseconds(Recorder.Now / 1000);
        var command = Installation.Current.Hint("./scripts/demo.sh --stage");
        var run = Recorder.Record(Name, Claim, Worlds.Processes, _take, command, began, finding);
        folder.Write(run with { Nodes = nodes }, Recorder.Histories());
        return finding;
    }

    /// <summary>Repeats the same requests for the whole talk, so that the scaling groups do not keep growing.</summary>
    private static async Task ScaleAsync(ExperimentCluster cluster, CancellationToken stop)
    {
        var flow = new RequestFlow([.. cluster.Nodes.Select(node => node.Client)], Stopwatch.StartNew());
        try
        {
            while (true)
                await flow.SendAsync(RequestFlow.PacedAsync(Workload.Of(seed: 0, Requests), RequestGap, Task.Delay(Timeout.Infinite, stop), stop), stop);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // Normal shutdown.
        }
    }

    private Finding Judge()
    {
        var (kept, given) = (Recorder.Judge(_registers!)[StoreChecking.Linearizable], Recorder.Judge(_quorum!)[StoreChecking.Linearizable]);
        (string, long)[] counts = [("operations on registers judged", kept.Operations), ("operations on the quorum store judged", given.Operations)];
        var other = $"the quorum store: {given.Sentence}";
        Recorder.Say("registers", kept.Sentence);
        Recorder.Say("quorum", given.Sentence);
        return kept.Verdict switch
        {
            Verdict.Held => Finding.Held(counts),
            Verdict.Violated => Finding.Violated($"the registers: {kept.Sentence}; {other}", counts),
            _ => Finding.Unknown($"the registers: {kept.Sentence}; {other}", counts),
        };
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync() => await EndAsync();
}
