using System.Globalization;
using ActorDist.Harness.Nemeses.Links;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Verification.Verdicts;

namespace ActorDist.Course.Maelstrom.Nodes;

/// <summary>Injects random link and node faults, alternating with healthy periods.</summary>
internal sealed class TestFaults(
    IReadOnlyList<TestedNode> nodes, Exchange exchange, MessageJournal journal, RunRecorder run, Random random, TimeProvider time)
{
    /// <summary>The phase in which nothing is broken.</summary>
    public const string Whole = "nothing broken";

    /// <summary>The phase in which a fault is active.</summary>
    public const string Broken = "under faults";

    private const int HalfLost = 500;
    private const long Slow = 100_000_000;

    private static readonly Dictionary<string, Func<IReadOnlyList<string>, Random, BrokenLinks>> Cuts = new(StringComparer.Ordinal)
    {
        ["cut"] = LinkShapes.Cut,
        ["isolate"] = LinkShapes.Isolate,
        ["ring"] = LinkShapes.Ring,
        ["bridge"] = LinkShapes.Bridge,
        ["one-way"] = LinkShapes.OneWay,
    };

    private readonly Lock _lock = new();
    private readonly Dictionary<string, Effect> _effects = new(StringComparer.Ordinal);
    private readonly List<(string Node, long From, long To)> _downtime = [];
    private (long BetweenNodes, long Servers) _atStart;
    private int _broken;

    /// <summary>The strongest effect that any injection of a fault had.</summary>
    private enum Effect
    {
        NotInjected,
        None,
        ClientsWereActive,
        Observed,
    }

    /// <summary>The supported faults and their descriptions.</summary>
    public static IReadOnlyDictionary<string, string> Known { get; } = new Dictionary<string, string>(StringComparer.Ordinal)
    {
        ["partition"] = "cut, isolate or ring, at random",
        ["kill"] = "SIGKILL one or more nodes and restart them later",
        ["pause"] = "SIGSTOP one or more nodes and SIGCONT them later",
        ["cut"] = "partition a minority from the majority",
        ["isolate"] = "partition one node from the others",
        ["ring"] = "each node reaches a different majority",
        ["bridge"] = "two sides share one node and cannot reach each other",
        ["one-way"] = "a minority can receive but not send",
        ["loss"] = "half of all messages are lost",
        ["slow"] = "every message takes 100 ms longer",
    };

    /// <summary>Injects and heals faults until cancelled.</summary>
    /// <param name="faults">Keys of <see cref="Known"/>.</param>
    /// <param name="interval">The mean duration of a fault, and of the gap between faults.</param>
    /// <param name="timeLimit">The length of the test. Every fault is injected within it.</param>
    /// <param name="cancellation">Stops the injection.</param>
    public Task MakeAsync(IReadOnlyList<string> faults, TimeSpan interval, TimeSpan timeLimit, CancellationToken cancellation)
    {
        _atStart = (journal.BetweenNodes, journal.Counts.Servers);
        foreach (var fault in faults)
            _effects[fault] = Effect.NotInjected;
        string[] ofNodes = [.. faults.Where(fault => fault is "kill" or "pause")];
        string[] ofLinks = [.. faults.Except(ofNodes, StringComparer.Ordinal)];
        return Task.WhenAll(TakeTurnsAsync(ofNodes, BreakNodesAsync), TakeTurnsAsync(ofLinks, BreakLinksAsync));

        async Task TakeTurnsAsync(string[] kinds, Func<string, Task<Func<Task>>> begin)
        {
            for (var turn = 0; kinds.Length > 0; turn++)
            {
                // Faults that have had no effect yet go first, on a schedule that leaves time for all of them.
                var pending = Array.FindAll(kinds, kind => !TookEffect(kind));
                var share = timeLimit / (2 * kinds.Length);
                if (!await time.WaitAsync(Draw(pending.Length > 0 ? share / 2 : timeLimit), cancellation))
                    return;
                Count(1);
                var end = await begin(pending.Length > 0 ? pending[turn % pending.Length] : kinds[turn % kinds.Length]);
                await time.WaitAsync(Draw(pending.Length > 1 ? share : timeLimit), cancellation);
                await end();
                Count(-1);
            }
        }

        TimeSpan Draw(TimeSpan most)
        {
            lock (_lock)
                return TimeSpan.FromTicks(Math.Min((2 * random.NextDouble() * interval).Ticks, most.Ticks));
        }
    }

    /// <summary>Requires that every requested fault took effect at least once.</summary>
    public RunCoverage Cover(RunCoverage coverage)
    {
        foreach (var (fault, effect) in _effects)
        {
            var why = fault is "kill" or "pause" ? "no process was stopped. Raise --time-limit"
                : nodes.Count < 2 ? "a single node has no links. Raise --node-count"
                : effect == Effect.NotInjected ? "the test ended first. Raise --time-limit"
                : "it dropped or delayed no message. Raise --rate or --time-limit";
            coverage = coverage.Fault(fault, TookEffect(fault), why);
        }

        return coverage;
    }

    /// <summary>Whether a node was killed or paused at any time between two instants.</summary>
    public bool WasDown(string node, long from, long to) =>
        _downtime.Exists(down => string.Equals(down.Node, node, StringComparison.Ordinal) && down.From <= to && from <= down.To);

    /// <summary>
    /// Whether a fault had an effect. Nodes that never use the faulty links, such as ID generators, have no message to lose, so for them it
    /// is enough that clients were active during the fault.
    /// </summary>
    private bool TookEffect(string fault)
    {
        var usesLinks = fault is "loss" or "slow" ? journal.Counts.Servers > _atStart.Servers : journal.BetweenNodes > _atStart.BetweenNodes;
        lock (_lock)
            return _effects[fault] >= (usesLinks ? Effect.Observed : Effect.ClientsWereActive);
    }

    private void Record(string fault, Effect effect)
    {
        lock (_lock)
            _effects[fault] = effect > _effects[fault] ? effect : _effects[fault];
    }

    private void Count(int change)
    {
        lock (_lock)
        {
            var before = _broken;
            _broken += change;
            if (before == 0 || _broken == 0)
                run.Phase(_broken == 0 ? Whole : Broken);
        }
    }

    private Task<Func<Task>> BreakLinksAsync(string fault)
    {
        const string Links = "links";
        var names = nodes.Select(node => node.Name).ToArray();
        if (names.Length < 2)
        {
            run.FaultNotMade(fault, "a single node has no links");
            return Task.FromResult<Func<Task>>(() => Task.CompletedTask);
        }

        string what;
        var affected = 0L;
        exchange.Change(network => affected = network.Affected);
        if (fault is "loss" or "slow")
        {
            what = Known[fault];
            exchange.Change(network => (network.LossPerMille, network.Delay) = fault is "loss" ? (HalfLost, 0L) : (0, Slow));
        }
        else
        {
            BrokenLinks cut;
            lock (_lock)
                cut = names.Length == 2 ? LinkShapes.Isolate(names, random) : Cuts[fault is "partition" ? ((string[])["cut", "isolate", "ring"])[random.Next(3)] : fault](names, random);
            what = cut.What;
            exchange.Change(network =>
            {
                foreach (var (from, to) in cut.Faults.SelectMany(each => each.On(names)))
                    network.Cut(from, to);
            });
        }

        var ofClients = journal.Counts.Clients;
        run.FaultBegan(Links, what);
        run.Say("fault", what);
        return Task.FromResult<Func<Task>>(() =>
        {
            exchange.Change(network =>
            {
                network.Heal();
                affected = network.Affected - affected;
            });
            Record(fault, affected > 0 ? Effect.Observed : journal.Counts.Clients > ofClients ? Effect.ClientsWereActive : Effect.None);
            run.FaultsEnded(Links, affected > 0 ? $"{affected} messages were {(fault is "slow" ? "delayed" : "dropped")}" : null);
            run.Say("healed", "every link");
            return Task.CompletedTask;
        });
    }

    private async Task<Func<Task>> BreakNodesAsync(string fault)
    {
        TestedNode[] drawn = [.. nodes];
        lock (_lock)
        {
            random.Shuffle(drawn);

            // Choose one node, a minority, a majority or all nodes.
            drawn = drawn[..(random.Next(4) switch { 0 => 1, 1 => Math.Max(1, (drawn.Length - 1) / 2), 2 => (drawn.Length / 2) + 1, _ => drawn.Length })];
        }

        var names = Names.Of(drawn.Select(node => node.Name).Order(StringComparer.Ordinal));
        var (what, on) = (fault is "kill" ? $"SIGKILL to {names}" : $"SIGSTOP to {names}", $"nodes {fault}");
        run.FaultBegan(on, what);
        run.Say("fault", what);
        var from = run.Now;
        var stopped = (await Task.WhenAll(drawn.Select(StopAsync))).Count(each => each);
        if (stopped > 0)
        {
            Record(fault, Effect.Observed);
            run.Observed(on, string.Create(CultureInfo.InvariantCulture, $"{stopped} processes {(fault is "kill" ? "exited" : "were paused")}"));
        }

        return async () =>
        {
            if (fault is "kill")
                await TestedNode.StartAsync(drawn, CancellationToken.None);
            else
                Array.ForEach(drawn, node => node.Resume());
            _downtime.AddRange(drawn.Select(node => (node.Name, from, run.Now)));
            run.FaultsEnded(on, evidence: null);
            run.Say(fault is "kill" ? "started" : "resumed", names);
        };

        async Task<bool> StopAsync(TestedNode node)
        {
            if (fault is "pause")
                return await node.PauseAsync(CancellationToken.None);
            await node.KillAsync();
            return !node.IsThere;
        }
    }
}
