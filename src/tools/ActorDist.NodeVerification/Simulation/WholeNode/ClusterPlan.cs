using System.Text.Json;
using System.Text.Json.Serialization;
using ActorDist.Core;
using ActorDist.NodeVerification.Simulation.Failover;
using ActorDist.NodeVerification.Workloads;
using ActorDist.Testbed.Processes;

namespace ActorDist.NodeVerification.Simulation.WholeNode;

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
    /// <summary>Leaves the repair of quorum objects to hints and reads.</summary>
    public const string NoAntiEntropy = "actordist.quorum.exchange-every=24h";

    /// <summary>Leaves the convergence of groups to their wake-ups.</summary>
    public const string NoReconciliation = "actordist.autoscale.convergence.heal-interval=24h";

    public static JsonSerializerOptions Json { get; } = new(JsonSerializerDefaults.Web)
    {
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.KebabCaseLower, allowIntegerValues: false) },
        AllowTrailingCommas = true,
        ReadCommentHandling = JsonCommentHandling.Skip,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
    };

    /// <summary>The size of the limits that have no setting, such as pages and remembered operations. Null keeps the shipped ones.</summary>
    public int? TinyLimit { get; init; }

    /// <summary>Records are kept for the shortest possible time, and the run ends with a check that only live data remains.</summary>
    public bool ShortRetention { get; init; }

    /// <summary>The seconds between two steps of a client outside the bursts. Null keeps the soak's pace.</summary>
    public double? Think { get; init; }

    /// <inheritdoc cref="WorkloadPlace.HotKeys"/>
    public bool HotKeys { get; init; }

    /// <summary>Further plans of the same file. Each runs in a process of its own.</summary>
    public IReadOnlyList<ClusterPlan> Then { get; init; } = [];

    public IReadOnlyList<Burst> Bursts { get; init; } = [];

    /// <summary>The exits and shard placements that a written plan requires.</summary>
    public IReadOnlyList<Expectation> Expect { get; init; } = [];

    /// <summary>The branches that a regression plan is about. A run that misses one is unknown.</summary>
    public IReadOnlyList<RareBranch> Reaches { get; init; } = [];

    /// <inheritdoc cref="WorkloadPlace.RegisterClients"/>
    public int? RegisterClients { get; init; }

    /// <summary>The number of trailing nodes that are members but not replicas.</summary>
    public int Spares { get; init; }

    /// <summary>A fault after the final reads. It lasts until the remaining majority has shown that it works.</summary>
    public ScheduledFault? Outage { get; init; }

    /// <summary>After the final reads, all nodes lose power at once.</summary>
    public bool EndsWithBlackout { get; init; }

    /// <summary>At the end, only this node's disk survives, and the operator recovers the cluster from it.</summary>
    public string? RecoverFrom { get; init; }

    /// <summary>Counts the messages of scaling requests before the workloads start.</summary>
    public bool CountsMessages { get; init; }

    /// <summary>The seeded bug to switch on. Only the build of <c>scripts/dev/seeded-bugs.sh</c> has any.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Bug { get; init; }

    internal bool HasAntiEntropy => !Settings.Contains(NoAntiEntropy, StringComparer.Ordinal);

    internal int Replicas => Nodes - Spares;

    /// <summary>Whether there are scaling requests at which faults can be aimed.</summary>
    internal bool SendsRequests => Runs("requests") || Runs("group-lifecycle");

    internal string[] Names => [.. Enumerable.Range(1, Nodes).Select(number => $"n{number}")];

    /// <summary>Draws the plan of a seed.</summary>
    public static ClusterPlan Of(int seed) => new PlanGenerator(seed).Draw();

    /// <exception cref="JsonException">The file is not a valid plan.</exception>
    public static ClusterPlan Read(string file)
    {
        var plan = JsonSerializer.Deserialize<ClusterPlan>(File.ReadAllText(file), Json) ?? throw new JsonException("it is null.");
        return plan.Problem() is { } problem ? throw new JsonException($"{problem}.") : plan;
    }

    public static string ReplayCommand(string planFile) =>
        $"./scripts/lab.sh simulate cluster --plan '{planFile.Replace("'", "'\\''", StringComparison.Ordinal)}'";

    /// <summary>This plan and those of <see cref="Then"/>, each by itself.</summary>
    public IReadOnlyList<ClusterPlan> Split() => [this with { Then = [] }, .. Then];

    public bool Runs(string workload) => Workloads.Contains(workload, StringComparer.Ordinal);

    /// <summary>Why a plan that was read from a file cannot run, or null.</summary>
    public string? Problem() =>
        Nodes is < 3 or > NodeSpec.MaxNodes ? $"nodes must be from 3 to {NodeSpec.MaxNodes}, but is {Nodes}"
        : TinyLimit is < 2 or > 64 ? $"tinyLimit must be from 2 to 64, but is {TinyLimit}"
        : Think is <= 0 or > 60 ? $"think must be above 0 and at most 60 seconds, but is {Think}"
        : Workloads.Concat(Settings).Contains(null, StringComparer.Ordinal) ? "a workload or a setting is null"
        : Workloads.Except(SoakWorkloads.Names, StringComparer.Ordinal).FirstOrDefault() is { } name ? $"'{name}' is not a workload"
        : Spares < 0 || Replicas < 3 ? $"spares must be from 0 to {Nodes - 3}, but is {Spares}"
        : RegisterClients is < 1 or > 256 ? $"registerClients must be from 1 to 256, but is {RegisterClients}"
        : Bursts.Any(burst => burst is not { At: >= 0 and <= 86_400, For: > 0 and <= 600 }) ? "each burst requires 'at' from 0 to 86400, and 'for' above 0 and at most 600"
        : Expect.Any(each => each?.IsValid(Names) != true)
            ? $"each expectation requires 'at' from 0 to 86400, and 'exited' or 'shardsOn' with nodes from n1 to n{Nodes}"
        : Faults.Contains(null) ? "a fault is null"
        : Faults.Append(Outage).FirstOrDefault(fault => fault?.Problem(this) is not null) is { } wrong ? $"the fault '{wrong}' {wrong.Problem(this)}"
        : Outage is not null && (Outage.Nemesis.Name is not ("cut" or "kill" or "pause" or "power-loss")
            || Outage.Nodes.Intersect(Names.Take(Replicas), StringComparer.Ordinal).Count() * 2 >= Replicas)
            ? "the outage must be a cut, kill, pause or power-loss that leaves a majority of the replicas"
        : RecoverFrom is not null && !Names.Take(Replicas).Contains(RecoverFrom, StringComparer.Ordinal) ? $"recoverFrom must be a replica, but is '{RecoverFrom}'"
        : Then.Any(plan => plan is not { Then.Count: 0 }) ? "'then' must list plans that have no 'then' of their own"
        : Then.Select(plan => plan.Problem()).FirstOrDefault(problem => problem is not null);
}
