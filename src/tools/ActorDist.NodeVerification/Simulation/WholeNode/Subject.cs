namespace ActorDist.NodeVerification.Simulation.WholeNode;

/// <summary>One part of the node, with the workloads and faults that matter to it.</summary>
/// <param name="Always">The workloads of each of its plans.</param>
/// <param name="Others">A plan has one of these too.</param>
/// <param name="Faults">The kinds of its lasting fault. Empty allows all.</param>
internal sealed record Subject(string[] Always, string[] Others, params string[] Faults)
{
    /// <summary>Seeds take these in turn, so any 40 consecutive seeds have them all. Keep their number odd.</summary>
    public static IReadOnlyList<Subject> All { get; } =
    [
        // Cooldowns, schedules and builds take seconds, so a group's clients also work between the bursts.
        new(["group-lifecycle", "requests"], []) { Shape = plan => plan with { Think = 0.5 } },
        new(["registers", "register-queries"], ["keyed-registers", "client"]),
        new(["quorum-siblings", "single-writer"], ["quorum-sessions", "quorum-set", "quorum-objects"]),
        new(["requests", "bank"], ["recipes", "long-locks"], "backup") { Shape = BackUpUnderLoad },
        new(["state-crdts", "akka-crdts"], ["pncounter", "aw-set", "streams"]) { Shape = plan => plan with { EndsWithBlackout = true } },
        new(["txn-lists"], ["txn-registers", "bank", "duty"], "stutter", "stutter", "pause", "cut"),
        new(["recipes", "long-locks"], ["lock", "semaphore", "rwlock", "election", "work-queue", "barrier", "partition"])
        {
            // Long enough for leases to be renewed and to expire.
            Shape = plan => plan with { Bursts = [.. plan.Bursts, new(At: 15, For: 0.5)] },
        },
        new(["group-lifecycle"], [], "kill", "cut", "restart")
        {
            Shape = plan => plan with { Think = 0.2, Bursts = [.. plan.Bursts, new(At: 35, For: 0.5)] },
        },
        new(["quorum-objects", "requests"], [], "replace", "replace", "remove-wrong-replica", "remove-wrong-replica", "wipe", "shrink")
        {
            // The new machines' clocks are behind, so the objects that they receive seem to come from the future.
            Shape = plan => plan with
            {
                Faults = [.. plan.Faults.Select(each => each.Kind is "replace" ? each with { Amount = -Math.Abs(each.Amount) } : each)],
            },
        },
        new(["op-crdts"], ["op-counter", "op-set"]),
        new(["single-writer", "requests"], [], "cut", "pause", "full-disk")
        {
            Shape = plan => plan with
            {
                Settings = [.. plan.Settings, ClusterPlan.NoAntiEntropy, ClusterPlan.NoReconciliation],
                GrowsFromOne = false,
                RecoverFrom = null,
                Outage = new("cut", At: 0, For: 20, plan.Names[(plan.Replicas - 1)..]),
            },
        },
        new(["register-queries"], ["keyed-registers", "recipes"], "full-disk", "slow-disk", "power-loss")
        {
            Shape = plan => plan with { Profile = "production", ShortRetention = true },
        },
        new(["requests", "groups"], []) { Shape = plan => plan with { EndsWithBlackout = true } },
        new(["group-lifecycle", "requests"], [], "backup") { Shape = plan => BackUpUnderLoad(plan) with { Think = 0.5 } },
        new(["requests", "registers"], ["op-crdts", "akka-crdts", "quorum-objects"], "restore"),
        new(["group-lifecycle", "requests"], ["akka-crdts", "recipes", "quorum-objects"], "kill", "cut")
        {
            Shape = plan => plan with { Think = 0.5, ShortRetention = false, RecoverFrom = "n2" },
        },
        new(["requests", "keyed-registers"], ["state-crdts", "register-queries"], "kill", "pause")
        {
            // A long burst overflows the smallest pages and ledgers many times.
            Shape = plan => plan with { TinyLimit = 2, Bursts = [.. plan.Bursts, new(At: 12, For: 4)] },
        },
    ];

    /// <summary>Overrides what the seed drew.</summary>
    public Func<ClusterPlan, ClusterPlan> Shape { get; init; } = static plan => plan;

    /// <summary>Takes the faults in turn. Each cycle starts one later, so that every fault meets both sizes of plan.</summary>
    public string? FaultOf(int round) => Faults is [] ? null : Faults[(round + (round / Faults.Length)) % Faults.Length];

    /// <summary>Moves the backup into a burst, at a time when every workload has data.</summary>
    private static ClusterPlan BackUpUnderLoad(ClusterPlan plan) => plan with
    {
        Faults = [.. plan.Faults.Select(fault => fault.Kind is "backup" ? fault with { At = 11 } : fault).OrderBy(each => each.At)],
        Bursts = [.. plan.Bursts, new(At: 10, For: 1.5)],
    };
}
