using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Serialization;
using ActorDist.Lab.Soak.Workloads;

namespace ActorDist.Lab.Simulation.WholeNode;

/// <summary>Everything that decides a simulated run of whole nodes.</summary>
/// <param name="Seed">Decides the order of events and every random number during the run.</param>
/// <param name="Nodes">The number of nodes.</param>
/// <param name="GrowsFromOne">The cluster bootstraps with one replica, and the operator adds the others.</param>
/// <param name="Profile">The nodes' profile.</param>
/// <param name="Settings">Settings on top of the profile, each <c>path=value</c>.</param>
/// <param name="Workloads">Names from <see cref="SoakWorkloads"/>.</param>
/// <param name="Faults">The fault schedule. Faults may overlap.</param>
/// <param name="Mutant">The deliberately broken node to run instead of the real one.</param>
internal sealed record ClusterPlan(
    int Seed,
    int Nodes,
    bool GrowsFromOne,
    string Profile,
    IReadOnlyList<string> Settings,
    IReadOnlyList<string> Workloads,
    IReadOnlyList<ScheduledFault> Faults,
    string? Mutant = null)
{
    /// <summary>The threads and memory of killed nodes stay until the process ends.</summary>
    public const int MostPerProcess = 25;

    private const double FaultWindowSeconds = 8;
    private const string NoJournal = "actordist.storage.journal=off";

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
        NoJournal,
        "actordist.quorum.exchange-every=2s",
        "actordist.quorum.max-hints=4",
    ];

    /// <summary>Messages over Akka.Remote take most of a run's CPU time. Few seeds draw the choices that send many.</summary>
    private static readonly (string Usual, string Costly)[] Costs =
    [
        ("actordist.registers.channel=auto", "actordist.registers.channel=akka"),
        ("actordist.requests.shards=4", "actordist.requests.shards=50"),
        ("actordist.autoscale.convergence.shards=2", "actordist.autoscale.convergence.shards=50"),
        ("actordist.recipes.sweep-interval=2s", "actordist.recipes.sweep-interval=500ms"),
    ];

    public static JsonSerializerOptions Json { get; } = new(JsonSerializerDefaults.Web)
    {
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.KebabCaseLower, allowIntegerValues: false) },
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
    };

    /// <summary>The size of the limits that have no setting, such as pages and remembered operations. Null keeps the shipped ones.</summary>
    public int? TinyLimit { get; init; }

    /// <summary>Records are kept for the shortest possible time, and the run ends with a check that only live data remains.</summary>
    public bool ShortRetention { get; init; }

    /// <summary>The seconds between two steps of a client. Null keeps the soak's pace.</summary>
    public double? Think { get; init; }

    /// <inheritdoc cref="WorkloadPlace.HotKeys"/>
    public bool HotKeys { get; init; }

    /// <summary>Plans that run after this one in the same process, until one does not hold.</summary>
    public IReadOnlyList<ClusterPlan> Then { get; init; } = [];

    /// <summary>Draws the plan of a seed.</summary>
    public static ClusterPlan Of(int seed)
    {
        // System.Random gives correlated numbers for consecutive seeds.
        var random = new Random(BitConverter.ToInt32(SHA256.HashData(BitConverter.GetBytes(seed))));
        var nodes = random.Next(8) == 0 ? 5 : 3;
        // A few kinds per run make each of them frequent enough to interact (swarm testing; Groce and others, 2012).
        var kinds = Some(Enum.GetValues<ClusterFault>(), random.Next(2, 6), random).ToList();
        List<ScheduledFault> faults = [];
        for (var count = random.Next(2, 7); faults.Count < count && kinds.Count > 0;)
        {
            faults.Add(Draw(kinds[random.Next(kinds.Count)], nodes, random));
            // A write that two disks acknowledged need not survive the loss of both.
            if (LosesDisk(faults[^1].Kind))
                kinds.RemoveAll(LosesDisk);
        }

        // Without the journal only RocksDB syncs, and the simulator cannot slow native code down.
        var needsJournal = faults.Exists(fault => fault.Kind == ClusterFault.SlowDisk);
        // Resending requests after a restore requires their idempotency records.
        var backsUp = faults.Exists(fault => fault.Kind >= ClusterFault.Backup);
        var shortRetention = !backsUp && random.Next(5) == 0;
        string[] sensitive = [.. faults.SelectMany(fault => SensitiveTo(fault.Kind)), .. shortRetention ? (string[])["keyed-registers"] : []];
        return new ClusterPlan(
            seed,
            nodes,
            GrowsFromOne: random.Next(4) == 0,
            random.Next(3) == 0 && !shortRetention ? "demo" : "production",
            [
                .. Variations.Where(setting => random.Next(3) == 0 && !(needsJournal && setting is NoJournal)),
                .. Costs.Select(choice => random.Next(16) == 0 ? choice.Costly : choice.Usual),
                $"actordist.requests.single-record={(seed % 2 == 0 ? "on" : "off")}",
            ],
            [.. Some(SoakWorkloads.Names, 2, random).Union(sensitive, StringComparer.Ordinal)],
            [.. faults.OrderBy(fault => fault.At)])
        {
            TinyLimit = random.Next(4) == 0 ? null : random.Next(2, 5),
            ShortRetention = shortRetention,
            Think = random.Next(1, 9) / 10.0,
            HotKeys = faults.Exists(fault => fault.Kind == ClusterFault.Stutter),
        };

        // The workload that notices if such an action goes wrong.
        static string[] SensitiveTo(ClusterFault kind) => kind switch
        {
            ClusterFault.Backup => ["bank"],
            ClusterFault.Stutter => ["txn-lists"],
            _ => LosesDisk(kind) ? ["quorum-objects"] : [],
        };

        static bool LosesDisk(ClusterFault kind) => kind is ClusterFault.LoseDisk or ClusterFault.RemoveWrongReplica or ClusterFault.ReplaceMachines;
    }

    public static string ReplayCommand(string planFile) =>
        $"./scripts/lab.sh simulate cluster --plan '{planFile.Replace("'", "'\\''", StringComparison.Ordinal)}'";

    /// <summary>Why a plan that was read from a file cannot run, or null.</summary>
    public string? Problem() =>
        Nodes is < 3 or > 9 ? $"nodes must be from 3 to 9, but is {Nodes}"
        : TinyLimit is < 2 or > 64 ? $"tinyLimit must be from 2 to 64, but is {TinyLimit}"
        : Think is <= 0 or > 60 ? $"think must be above 0 and at most 60 seconds, but is {Think}"
        : Workloads.Except(SoakWorkloads.Names, StringComparer.Ordinal).FirstOrDefault() is { } name ? $"'{name}' is not a workload"
        : Faults.FirstOrDefault(fault => fault is not { At: >= 0, For: >= 0, Nodes.Count: > 0 }
            || fault.Nodes.Except(NamesOf(Nodes), StringComparer.Ordinal).Any()) is { } wrong
            ? $"the fault '{wrong}' requires times of at least 0 and nodes from n1 to n{Nodes}"
        : Then.Count >= MostPerProcess || Then.Any(plan => plan is not { Then.Count: 0 })
            ? $"'then' must list fewer than {MostPerProcess} plans, none of which has a 'then'"
        : Then.Select(plan => plan.Problem()).FirstOrDefault(problem => problem is not null);

    private static IEnumerable<string> NamesOf(int nodes) => Enumerable.Range(1, nodes).Select(number => $"n{number}");

    private static ScheduledFault Draw(ClusterFault kind, int nodes, Random random)
    {
        var count = kind switch
        {
            ClusterFault.ReplaceMachines => random.Next(3) == 0 ? 1 : nodes,
            >= ClusterFault.RemoveReplica => 1,
            ClusterFault.Stutter => nodes,
            ClusterFault.Kill or ClusterFault.PowerLoss when random.Next(3) == 0 => nodes,
            _ => random.Next(1, (nodes / 2) + 1),
        };
        var amount = kind switch
        {
            ClusterFault.Delay => LogUniform(0.02, 5),
            ClusterFault.Stutter => LogUniform(0.5, 2.5),
            ClusterFault.SlowDisk => LogUniform(0.01, 1),
            ClusterFault.ClockStep or ClusterFault.ReplaceMachines => LogUniform(0.1, 100_000) * (random.Next(2) == 0 ? 1 : -1),
            _ => 0,
        };
        var at = Math.Round(1 + (random.NextDouble() * FaultWindowSeconds), 3);
        return new ScheduledFault(kind, at, LogUniform(kind == ClusterFault.Stutter ? 10 : 0.3, 25), Some(NamesOf(nodes), count, random), amount);

        double LogUniform(double least, double most) => Math.Round(least * Math.Pow(most / least, random.NextDouble()), 3);
    }

    private static T[] Some<T>(IEnumerable<T> all, int count, Random random)
    {
        T[] shuffled = [.. all];
        random.Shuffle(shuffled);
        return [.. shuffled.Take(count).Order()];
    }
}
