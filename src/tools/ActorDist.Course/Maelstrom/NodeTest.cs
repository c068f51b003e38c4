using ActorDist.Course.Maelstrom.Network;
using ActorDist.Course.Maelstrom.Nodes;
using ActorDist.Course.Maelstrom.Protocol;
using ActorDist.Course.Maelstrom.Services;
using ActorDist.Course.Maelstrom.Workloads;
using ActorDist.Harness.Runs;
using ActorDist.NodeVerification.Simulation;
using ActorDist.Verification.Verdicts;

namespace ActorDist.Course.Maelstrom;

/// <summary>One test: starts the nodes, runs clients under faults, heals, reads every node and checks the history.</summary>
/// <param name="options">The test's options.</param>
/// <param name="launch">Starts one node.</param>
/// <param name="run">Records the run.</param>
/// <param name="logFolder">Receives the nodes' standard error.</param>
/// <param name="time">Provides every timer.</param>
internal sealed class NodeTest(NodeTestOptions options, NodeLauncher launch, RunRecorder run, string logFolder, TimeProvider time)
{
    /// <summary>Runs the test.</summary>
    public async Task<NodeTestResult> RunAsync(CancellationToken cancellation)
    {
        var names = options.Work.Nodes;
        var journal = new MessageJournal(names, Shown("sent", options.LogSent), Shown("received", options.LogReceived));
        var network = new MessageNetwork(options.Latency, new SeededRandom(options.Seed, 1));
        using var exchange = new Exchange(network, AllServices.Create(new SeededRandom(options.Seed, 2)), () => run.Now, journal, time);
        var workload = AllWorkloads.Create(options.Workload, options.Work, new SeededRandom(options.Seed, 3));
        using var complaints = new Complaints();
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation, complaints.Raised);
        var place = new NodePlace(launch, names, workload.Introduction, exchange, complaints, logFolder, options.LogErrors ? run.Say : null);
        TestedNode[] nodes = [.. names.Select(name => new TestedNode(name, place))];
        var clients = new TestClients(workload, options, exchange, complaints, run, time);
        var faults = new TestFaults(nodes, exchange, journal, run, new Random(options.Seed), time);
        var healedAt = long.MaxValue;
        try
        {
            run.Say("starting", $"{names.Count} instances of {options.Program}");
            await TestedNode.StartAsync(nodes, stop.Token);
            if (!stop.IsCancellationRequested)
                await WorkAsync(clients, faults, stop.Token);
            healedAt = run.Now;
            if (!stop.IsCancellationRequested && options.Rate > 0)
                await FinishAsync(workload, clients, stop.Token);
        }
        finally
        {
            await Task.WhenAll(nodes.Select(node => node.KillAsync()));
        }

        run.Phase(RunRecorder.Judging);
        var coverage = new RunCoverage().Require(!cancellation.IsCancellationRequested, "The test was cancelled");
        var events = clients.Events;
        var judgements = new NodeTestChecks(options, workload, run.WithFaults(events), healedAt, faults.WasDown)
            .Run(complaints.First, faults.Cover(clients.Cover(coverage)), cancellation.IsCancellationRequested);
        return new NodeTestResult(workload, events, judgements, clients.Availability(options.Workload), journal);
    }

    private async Task WorkAsync(TestClients clients, TestFaults faults, CancellationToken cancellation)
    {
        run.Phase(TestFaults.Whole);
        using var limit = new CancellationTokenSource(options.TimeLimit, time);
        using var working = CancellationTokenSource.CreateLinkedTokenSource(cancellation, limit.Token);
        await Task.WhenAll(
            clients.WorkAsync(options.Rate, new SeededRandom(options.Seed, 4), working.Token),
            faults.MakeAsync(options.Faults, options.FaultInterval, options.TimeLimit, working.Token));
    }

    private async Task FinishAsync(Workload workload, TestClients clients, CancellationToken cancellation)
    {
        // Wait for a fixed time and then read. Polling until the answer is right would pass a node that is right only by luck.
        if (workload.IsEventuallyConsistent)
        {
            run.Say("recovery", $"waiting {options.Recovery.TotalSeconds:0.#} s for the nodes to converge (--recovery)");
            await time.WaitAsync(options.Recovery, cancellation);
        }

        run.Phase("final reads");
        await clients.FinishAsync(cancellation);
    }

    private Action<Message>? Shown(string what, bool isAsked) => isAsked ? message => run.Say(what, message.ToString()) : null;
}
