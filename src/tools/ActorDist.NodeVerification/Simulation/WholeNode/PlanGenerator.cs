using System.Security.Cryptography;
using ActorDist.Harness.Nemeses;
using ActorDist.NodeVerification.Simulation.Failover;

namespace ActorDist.NodeVerification.Simulation.WholeNode;

/// <summary>
/// Draws the plan of a seed. A mixed plan has a few bursts of load, each with many short faults and the start of one or two long ones.
/// A subject plan is shorter, and has only the workloads of one <see cref="Subject"/>.
/// A failover plan has few clients, and a fault that outlasts the bound for shards. One seed in ten varies a regression plan.
/// </summary>
internal sealed class PlanGenerator(int seed)
{
    /// <summary>A mixed plan runs one workload from each row. A repeated name is more likely.</summary>
    public static readonly string[][] Workloads =
    [
        ["registers"],
        ["keyed-registers", "client", "register-queries", "register-queries"],
        ["quorum-siblings", "quorum-siblings", "quorum-siblings", "quorum-sessions", "quorum-sessions", "quorum-set", "quorum-objects"],
        ["txn-lists", "txn-registers", "bank", "duty"],
        ["recipes", "recipes", "long-locks"],
        ["lock", "lock", "semaphore", "rwlock", "election", "work-queue", "barrier", "partition", "streams"],
        ["akka-crdts", "state-crdts"],
        ["op-crdts", "op-crdts", "op-crdts", "state-crdts", "state-crdts", "akka-crdts", "pncounter", "op-counter", "aw-set", "op-set"],
        ["group-lifecycle", "group-lifecycle", "group-lifecycle", "groups"],
    ];

    private const double BurstSeconds = 1.5;

    /// <summary>How long the simulated supervisor may take to start a node.</summary>
    private const double RestartSeconds = 2;

    /// <summary>The last digits of the seeds that have a subject.</summary>
    private static readonly int[] SubjectDigits = [0, 4, 5, 7, 9];

    private static readonly string[] ShortFaults = ["cut", "one-way", "cut-link", "delay", "pause", "slow-disk"];
    private static readonly string[] Outages =
        ["cut-link", "cut-link", "bridge", "ring", "cut", "one-way", "pause", "power-loss", "restart-alone"];

    private static readonly string[] Crashes = ["kill", "kill", "restart", "power-loss", "blackout"];

    /// <summary>Small limits and short intervals, so that eviction, overflow and collection run all the time.</summary>
    private static readonly string[] Variations =
    [
        "actordist.registers.spread-proposers=on",
        "actordist.registers.hedge-after=10ms",
        "actordist.registers.prepared-bytes=4KiB",
        "actordist.registers.recent-bytes=4KiB",
        "actordist.registers.collect-after=12s",
        "actordist.registers.max-waiting=4",
        "actordist.recipes.max-waits=2",
        "actordist.quorum.max-hints=4",
    ];

    /// <summary>
    /// Pairs of a usual setting and an alternative that takes more messages or a longer wait. Few seeds draw the alternative, because
    /// of its CPU time.
    /// </summary>
    private static readonly (string Usual, string Costly)[] Costs =
    [
        ("actordist.registers.channel=auto", "actordist.registers.channel=akka"),
        ("actordist.requests.shards=4", "actordist.requests.shards=50"),
        ("actordist.autoscale.convergence.shards=2", "actordist.autoscale.convergence.shards=50"),
        ("actordist.recipes.sweep-interval=2s", "actordist.recipes.sweep-interval=500ms"),
        ("actordist.quorum.exchange-every=2s", "actordist.quorum.exchange-every=15s"),
    ];

    // System.Random gives correlated numbers for consecutive seeds.
    private readonly Random _random = new(BitConverter.ToInt32(SHA256.HashData(BitConverter.GetBytes(seed))));

    public ClusterPlan Draw() => seed switch
    {
        _ when seed % 20 is 8 or 12 => DrawVariation(),
        _ when seed % 5 is 1 or 3 => DrawFailover(),
        _ when seed % 10 == 2 => DrawMixed(),
        _ => DrawSubject(),
    };

    /// <summary>Takes the regression plans in turn.</summary>
    private ClusterPlan DrawVariation() =>
        RegressionPlans.Vary(RegressionPlans.All[seed / 10 % RegressionPlans.All.Count], _random) with { Seed = seed };

    private ClusterPlan DrawSubject()
    {
        var turn = (seed / 10 * SubjectDigits.Length) + Array.IndexOf(SubjectDigits, seed % 10);
        var subject = Subject.All[turn % Subject.All.Count];
        var plan = DrawCluster() with { Workloads = [.. subject.Always, .. Some(subject.Others, 1)] };
        var fault = subject.FaultOf(round: turn / Subject.All.Count);
        // Every second plan is minimal. The number of subjects is odd, so each gets both sizes.
        if (turn % 2 == 0)
            return subject.Shape(WithEnding(WithFaults(plan, fault, burstCount: 2), rarity: 2));
        plan = plan with { Nodes = 3, Spares = 0, Think = 3, HotKeys = fault is "stutter" || OneIn(2), RegisterClients = Any(8, 16, 32) };
        return subject.Shape(WithFaults(plan, fault, burstCount: 1));
    }

    private ClusterPlan DrawFailover()
    {
        var (replicas, spares) = OneIn(4) ? Any((3, 1), (3, 2), (3, 2), (4, 0), (5, 0)) : (3, 0);
        var (profile, resolver) = OneIn(4) ? ("demo", 9.0) : ("production", 15.0);
        string[] settings = [.. Costs.Select(choice => choice.Usual), $"actordist.requests.shards={(OneIn(6) ? 50 : 6)}"];
        string[] workloads = ["requests", "registers", "group-lifecycle"];
        var plan = new ClusterPlan(seed, replicas + spares, GrowsFromOne: false, profile, settings, workloads, [])
        {
            Spares = spares,
            Think = 3,
            RegisterClients = 3,
        };
        var outage = Fault(Outages, LogUniform(1, 12), SingleOwnerRule.BoundSeconds + 1);
        // Most members, but a minority of the replicas.
        if (spares == 2 && !OneIn(4))
            outage = outage with { Kind = "cut", Nodes = plan.Names[2..], Aim = null };
        // The second fault ends just before or after a timeout. If it is repeated, a link flaps or a node crashes in a loop.
        var second = SecondFault();
        var period = second.For + LogUniform(1, 8);
        var repeats = Enumerable.Range(0, Any(0, 1, 1, 1, 3))
            .Select(number => second with { At = Math.Round(second.At + (number * period), 3) }).ToList();
        // Each change of the majority restarts the bound, so the outage lasts until it is due after the last one.
        var lastChange = repeats.Select(fault => fault.At + fault.For + RestartSeconds).Append(outage.At).Max();
        outage = outage with { For = Math.Round(outage.For + lastChange - outage.At, 3) };
        // The timeouts must not depend on the wall clock.
        ScheduledFault[] clocks = OneIn(6) ? [new("jump", outage.At, resolver / 2, plan.Names, Amount: 6)] : [];
        // An earlier crash lets the outage meet a node that has only just returned.
        ScheduledFault[] crash = outage.At > 6 ? [new("kill", At: 0, For: 7, Some(plan.Names, 1))] : [];
        var delayed = OneIn(4) ? plan.Names : [];
        var latency = delayed.Select(sender =>
            new ScheduledFault("delay", At: 0, Math.Round(outage.At + outage.For, 3), [sender], MajorityAnswersRule.LatencySeconds));
        ScheduledFault[] faults = [outage, .. repeats, .. clocks, .. crash, .. latency];
        return plan with { Faults = [.. faults.OrderBy(fault => fault.At)], Bursts = [new(outage.At - 0.25, 0.5)] };

        ScheduledFault SecondFault()
        {
            var kinds = OneIn(4) ? Outages : ["kill", "kill", "restart", "stop"];
            var fault = Fault(kinds, LogUniform(1, outage.For * 0.75), resolver * LogUniform(0.3, 1.2));

            // A fault cannot hit a machine that stays off, and the run would end without a verdict.
            var needsDeadMachine = outage.Kind is "power-loss" && fault.Nodes.Intersect(outage.Nodes, StringComparer.Ordinal).Any();
            return needsDeadMachine ? SecondFault() : fault;
        }

        ScheduledFault Fault(string[] kinds, double at, double duration)
        {
            var fault = DrawFault(plan, KnownNemeses.Of(Any(kinds)), at, isShort: false) with { For = Math.Round(duration, 3) };
            return fault.Problem(plan) is null ? fault : Fault(kinds, at, duration);
        }
    }

    private ClusterPlan DrawMixed()
    {
        var plan = OneIn(8)
            ? new(seed, 5, GrowsFromOne: false, "demo", [], ["requests", "registers"], [])
            : DrawCluster();
        return WithEnding(WithFaults(plan, lastingKind: null, burstCount: 3), rarity: 1);
    }

    private ClusterPlan WithEnding(ClusterPlan plan, int rarity)
    {
        // Do not shorten the retention in a plan with backups, because resending requests after a restore needs their idempotency records.
        var backsUp = plan.Faults.Any(fault => fault.Kind is "backup" or "restore");
        var shortRetention = !backsUp && plan.Profile is "production" && OneIn(8 * rarity);
        var away = Some(plan.Names.Take(plan.Replicas), plan.Replicas / 2);
        return plan with
        {
            Workloads = [.. plan.Workloads.Union(plan.Faults.SelectMany(SensitiveTo), StringComparer.Ordinal)],
            ShortRetention = shortRetention,
            Think = _random.Next(3, 7),
            RegisterClients = Any(32, 64, 96),
            HotKeys = plan.Faults.Any(fault => fault.Kind is "stutter") || OneIn(4),
            Outage = plan.Spares > 0 || OneIn(3 * rarity)
                ? new(Any("cut", "cut", "cut", "kill", "pause", "power-loss"), 0, 20, [.. away, .. plan.Names.Skip(plan.Replicas)])
                : null,
            RecoverFrom = !backsUp && OneIn(10 * rarity) ? away[0] : null,
        };

        // The workload that notices if such an action goes wrong.
        static string[] SensitiveTo(ScheduledFault fault) =>
            fault.Kind is "backup" ? ["bank"] : fault.Kind is "stutter" ? ["txn-lists"] : fault.Nemesis.LosesDisk ? ["quorum-objects"] : [];
    }

    private ClusterPlan DrawCluster()
    {
        var (replicas, spares) = OneIn(12) ? (5, 0) : (3, OneIn(6) ? 2 : 0);
        return new ClusterPlan(
            seed,
            replicas + spares,
            GrowsFromOne: OneIn(6),
            OneIn(6) ? "demo" : "production",
            [
                .. Variations.Where(_ => OneIn(3)),
                .. Costs.Select(choice => OneIn(24) ? choice.Costly : choice.Usual),
            ],
            [.. OneIn(3) ? [] : (string[])["requests"], .. Workloads.Select(row => Any(row)), "single-writer"],
            [])
        {
            Spares = spares,
            TinyLimit = OneIn(4) ? null : _random.Next(2, 5),
        };
    }

    private ClusterPlan WithFaults(ClusterPlan plan, string? lastingKind, int burstCount)
    {
        // A few kinds per run make each of them frequent enough to interact (swarm testing; Groce and others, 2012).
        var (brief, lasting) = (Some(ShortFaults, _random.Next(2, 6)), Some(KnownNemeses.Catalogue.Select(each => each.Name), 3));
        List<ScheduledFault> faults = [];
        List<Burst> bursts = [];
        var crashIn = _random.Next(burstCount);
        for (var at = 0.0; bursts.Count < burstCount; at = Math.Round(at + BurstSeconds + LogUniform(1, 8), 1))
        {
            for (var left = _random.Next(20, 48); left > 0; left--)
                Add(OneIn(60) ? "reset" : Any(brief), at + (_random.NextDouble() * BurstSeconds), isShort: true);
            if (bursts.Count == crashIn)
                Add(Any(Crashes), at + LogUniform(0.8, BurstSeconds - 0.2), isShort: false);
            if (bursts.Count > 0 || (burstCount == 1 && lastingKind is not null))
                Add(lastingKind ?? Any(lasting), at + LogUniform(0.6, BurstSeconds - 0.2), isShort: false);
            bursts.Add(new Burst(at, BurstSeconds));
        }

        return plan with { Faults = [.. faults.OrderBy(fault => fault.At)], Bursts = bursts };

        void Add(string kind, double at, bool isShort)
        {
            var fault = DrawFault(plan, KnownNemeses.Of(kind), Math.Round(at, 3), isShort);
            // Plan at most one disk loss, because a write that two disks acknowledged need not survive the loss of both.
            if (fault.Problem(plan) is null && !(fault.Nemesis.LosesDisk && faults.Exists(other => other.Nemesis.LosesDisk)))
                faults.Add(fault);
        }
    }

    private ScheduledFault DrawFault(ClusterPlan plan, Nemesis nemesis, double at, bool isShort)
    {
        var amount = nemesis.Amounts is not var (least, most) ? 0 : isShort ? LogUniform(0.003, 0.06) : LogUniform(least, most);
        var duration = isShort ? LogUniform(0.002, 0.1) : LogUniform(nemesis.Name is "stutter" ? 10 : 0.3, 20);
        var fault = new ScheduledFault(nemesis.Name, at, duration, [], nemesis.ShiftsClock && OneIn(2) ? -amount : amount);
        var replicas = plan.Names.Take(plan.Replicas);
        return fault with
        {
            Aim = !fault.IsCrash ? null
                : nemesis.Name is "kill" or "restart" && plan.SendsRequests ? CrashAim.Request
                : nemesis.Name is "torn-log" ? CrashAim.Sync : Any(CrashAim.Sync, CrashAim.Reply),
            Nodes = nemesis.Name switch
            {
                "blackout" or "stutter" => plan.Names,
                "kill" when OneIn(6) => plan.Names,
                "replace" when OneIn(2) => [.. replicas],
                "grow" => [plan.Names[^1]],
                "cut-link" => Some(plan.Names, 2),
                "isolate" or "bridge" or "ring" => Some(plan.Names, 1),
                _ => fault.IsByOperator ? Some(replicas, 1) : Some(plan.Names, _random.Next(1, (plan.Nodes / 2) + 1)),
            },
        };
    }

    private bool OneIn(int odds) => _random.Next(odds) == 0;

    private T Any<T>(params T[] choices) => choices[_random.Next(choices.Length)];

    private double LogUniform(double least, double most) => Math.Round(least * Math.Pow(most / least, _random.NextDouble()), 3);

    private string[] Some(IEnumerable<string> all, int count)
    {
        string[] shuffled = [.. all];
        _random.Shuffle(shuffled);
        return [.. shuffled.Take(count).Order(StringComparer.Ordinal)];
    }
}
