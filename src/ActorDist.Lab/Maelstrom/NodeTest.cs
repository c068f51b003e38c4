using ActorDist.Lab.Maelstrom.Network;
using ActorDist.Lab.Maelstrom.Nodes;
using ActorDist.Lab.Maelstrom.Protocol;
using ActorDist.Lab.Maelstrom.Services;
using ActorDist.Lab.Maelstrom.Workloads;
using ActorDist.Lab.Runs;
using ActorDist.Lab.Simulation;
using ActorDist.Testbed.Judging;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Models.CasRegister;

namespace ActorDist.Lab.Maelstrom;

/// <summary>One test: starts the nodes, lets clients work while things break, lets them read in the end, and judges what they were told.</summary>
/// <param name="options">What is tested, and how.</param>
/// <param name="program">The program's path.</param>
/// <param name="run">The run.</param>
/// <param name="logFolder">Where the nodes' standard errors go.</param>
internal sealed class NodeTest(NodeTestOptions options, string program, RunRecorder run, string logFolder)
{
    private const string FinalReads = "final reads";
    private static readonly TimeSpan BetweenReads = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan JudgesPatience = TimeSpan.FromSeconds(60);

    /// <summary>Does it.</summary>
    public async Task<NodeTestResult> RunAsync(CancellationToken cancellation)
    {
        var names = options.Work.Nodes;
        var journal = new MessageJournal(names, Shown("sent", options.LogSent), Shown("received", options.LogReceived));
        var exchange = new Exchange(
            new MessageNetwork(options.Latency, new SeededRandom(options.Seed, 1)), AllServices.Create(new SeededRandom(options.Seed, 2)), () => run.Now, journal);
        var workload = AllWorkloads.Create(options.Workload, options.Work, new SeededRandom(options.Seed, 3));
        using var complaints = new Complaints();
        using var ended = new CancellationTokenSource();
        var place = new NodePlace(
            program, options.Arguments, names, workload.Introduction, exchange, complaints, logFolder, options.LogErrors ? (node, line) => run.Say(node, line) : null);
        TestedNode[] nodes = [.. names.Select(name => new TestedNode(name, place))];
        var carrying = exchange.CarryAsync(ended.Token);
        var clients = new TestClients(workload, names, options.Work.Clients, workload.Patience(options.Latency), exchange, complaints, run);
        try
        {
            run.Say("starting", $"{names.Count} times {options.Program}");
            using (var starting = CancellationTokenSource.CreateLinkedTokenSource(cancellation, complaints.Raised))
                await Task.WhenAll(nodes.Select(node => node.StartAsync(starting.Token))).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (complaints.First is null && !cancellation.IsCancellationRequested)
                await WorkAsync(workload, clients, new TestFaults(nodes, exchange, journal, run, new Random(options.Seed)), complaints, cancellation);
        }
        finally
        {
            await Task.WhenAll(nodes.Select(node => node.KillAsync()));
            await ended.CancelAsync();
            await carrying;
        }

        run.Phase(RunRecorder.Judging);
        return new NodeTestResult(workload, clients.Events, Judge(workload, clients.Events, complaints.First), clients.Availability(options.Workload), journal);
    }

    private async Task WorkAsync(Workload workload, TestClients clients, TestFaults faults, Complaints complaints, CancellationToken cancellation)
    {
        run.Phase(TestFaults.Whole);
        using (var working = CancellationTokenSource.CreateLinkedTokenSource(cancellation, complaints.Raised))
        {
            working.CancelAfter(options.TimeLimit);
            await Task.WhenAll(
                clients.WorkAsync(options.Rate, new SeededRandom(options.Seed, 4), working.Token),
                faults.MakeAsync(options.Faults, options.FaultInterval, options.TimeLimit / 4, working.Token));
        }

        if (!workload.ReadsInTheEnd || options.Rate == 0)
            return;
        run.Phase(FinalReads);
        for (var last = run.Now + options.Recovery.TotalNanoseconds; !cancellation.IsCancellationRequested && complaints.First is null;)
        {
            await clients.ReadInTheEndAsync();
            if (run.Now > last || (workload.HasReadAll && Array.TrueForAll(Judged(workload, clients.Events), judged => judged.Verdict == Verdict.Held)))
                return;
            await Task.Delay(BetweenReads, cancellation).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>What the workload's judges say, and what is asked of every node: that it keeps the protocol, goes on, and answers.</summary>
    private Dictionary<string, Judgement> Judge(Workload workload, IReadOnlyList<HistoryEvent> events, Complaint? complaint)
    {
        var judged = workload.Judges.Zip(Judged(workload, events)).ToDictionary(each => each.First, each => each.Second, StringComparer.Ordinal);
        var asked = events.Count(each => each.Type == EventType.Invoke);
        var done = events.Count(each => each.Type == EventType.Ok);
        var size = new HistorySize(asked, events.Count(each => each.Type == EventType.Info));
        if (complaint is not null)
            judged.Add(complaint.Property, Violated(complaint.Property, complaint.Property, complaint.Sentence, size));
        else if (workload.Functions.Select(function => NeverDone(function, events, size)).OfType<Judgement>().MaxBy(each => each.Verdict) is { } never)
            judged.Add(NodeTestResult.Answering, never);
        if (options.Availability is { } least && asked > 0)
        {
            var sentence = $"{done} of {asked} operations were done, {100.0 * done / asked:0.#} %; {100 * least:0.#} % were asked for.";
            judged.Add(NodeTestResult.Availability, done >= least * asked
                ? Judgement.Held(NodeTestResult.Availability, sentence, size)
                : Violated(NodeTestResult.Availability, "too-few", sentence, size));
        }

        return judged;
    }

    private static Judgement Violated(string property, string anomaly, string sentence, HistorySize size) =>
        Judgement.Violated(property, anomaly, sentence, [], size);

    /// <summary>
    /// A node that never does what it is asked is wrong, however careful its answers are. It may be right where it was away each time, or ever got as far as
    /// to refuse because of what clients had written, or to lose a race.
    /// </summary>
    private static Judgement? NeverDone(string function, IReadOnlyList<HistoryEvent> events, HistorySize size)
    {
        HistoryEvent[] ends = [.. events.Where(each => each.Type != EventType.Invoke && string.Equals(each.Function, function, StringComparison.Ordinal))];
        if (Array.Exists(ends, each => each.Type == EventType.Ok))
            return null;
        var reasons = ends.Select(each => each.Error?.ToString() ?? "").ToArray();
        var reason = Array.Find(reasons, ProtocolError.IsOfState) ?? Array.Find(reasons, each => !MayBeRight(each)) ?? reasons.FirstOrDefault();
        var sentence = reason is null ? $"No {function} was asked for; raise --rate or --time-limit."
            : $"None of {ends.Length} times was {function} done; one ended with: {reason}.";
        return reason is null || MayBeRight(reason)
            ? Judgement.Undecided(NodeTestResult.Answering, UnknownReason.NothingTested, reason is null ? sentence : $"{sentence} Raise --rate or --time-limit.", size)
            : Violated(NodeTestResult.Answering, "never-done", sentence, size);
    }

    private static bool MayBeRight(string error) => ProtocolError.IsOfState(error) || error.EndsWith(TestClients.Away, StringComparison.Ordinal);

    private static Judgement[] Judged(Workload workload, IReadOnlyList<HistoryEvent> events)
    {
        using var bound = new CancellationTokenSource(JudgesPatience);
        return [.. workload.Judges.Select(judge => HistoryJudges.Run(judge, events, new HistoryReading(Initial: null, FailedCas.NeverHappened, NilRead.Observation), bound.Token))];
    }

    private Action<Message>? Shown(string what, bool isAsked) => isAsked ? message => run.Say(what, message.ToString()) : null;
}
