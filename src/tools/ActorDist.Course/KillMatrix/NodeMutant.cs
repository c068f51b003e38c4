using ActorDist.Course.Experiments;
using ActorDist.Harness.Runs;
using ActorDist.Harness.Verdicts;
using ActorDist.Lab.Demo;
using ActorDist.Testbed.Processes;

namespace ActorDist.Course.KillMatrix;

/// <summary>
/// A cluster whose nodes all have one defect. The defects live in a separate program, ActorDist.Mutants, so they never ship to users.
/// </summary>
/// <param name="name">The mutant's name in that program.</param>
/// <param name="catchers">The experiments expected to detect it.</param>
internal sealed class NodeMutant(string name, params string[] catchers) : IMutant
{
    /// <summary>The catcher that is <c>lab demo</c> instead of an experiment.</summary>
    public const string Demo = "demo";

    private const int Seed = 1;

    /// <summary>An inconclusive run is repeated, because a busy machine can get a healthy node downed.</summary>
    private const int Tries = 2;

    /// <summary>All node mutants. Each has at least one experiment.</summary>
    public static IReadOnlyList<NodeMutant> All { get; } =
    [
        new("read-from-one-replica", "cap", "serializable-read", "session-guarantees"),
        new("ack-before-majority", "bridge"),
        new("blind-swap", "lost-update", "serializable-register"),
        new("order-by-wall-clock", "clock-skew"),
        new("own-appends-first", "reorder"),
        new("no-fence", "partition-of-a-set"),
        new("apply-twice", Demo, "remove-two", "double-execution", "rebalance-under-load", "real-servers"),
        new("retry-applies-again", Demo),
        new("lost-operation-ids", "rebalance-under-load", "remove-two"),
        new("connections-ignored", "real-servers"),
        new("forgotten-names", "late-retry"),
        new("names-soon-forgotten", "late-retry"),
        new("records-dropped-early", "late-retry"),
        new("record-never-written", "late-retry"),
        new("names-looked-up-anew", "late-retry"),
        new("sloppy-owner", "double-execution"),
        new("ack-without-write", "rebalance-under-load"),
        new("quorum-of-one-answer", "stale-read"),
        new("sloppy-where-strict", "quorum-majority"),
        new("skipped-hint", "quorum-majority"),
        new("leave-before-hand-over", "machines-replaced"),
        new("copied-disk-votes", "folder-put-back"),
        new("syncs-ignored", "blackout"),
        new("no-room-kept", "full-disk"),
        new("forgotten-context", "vector-clocks"),
        new("last-write-wins-merge", "lww-loss"),
        new("request-name-ignored", "bank"),
        new("no-commit-wait", "commit-wait"),
        new("transactions-in-parts", "dirty-write", "intermediate-read", "circular-reads", "isolation-levels", "txn-lists"),
        new("locks-ignored-by-readers", "aborted-read"),
        new("reads-not-confirmed", "read-skew", "txn-lost-update", "txn-registers"),
        new("reads-not-locked", "write-skew", "phantom", "duty"),
        new("snapshots-of-the-past", "old-snapshot"),
        new("overwrite-not-merge", "crdt-vs-lww", "set-merge", "cart", "op-duplicate"),
        new("old-copies-count", "long-away"),
        new("event-lost-on-return", "streams"),
        new("links-not-slowed", "fallacies"),
        new("cut-off-is-dead", "cut-3-2", "cut-2-2", "cut-one-way", "cut-flapping"),
        new("founds-another-cluster", "second-cluster"),
        new("resolver-only", "left-while-joining"),
        new("quarantine-ignored", "welcome-lost"),
        new("silent-stays-member", "slow-is-dead"),
        new("late-is-dead", "busy-machine"),
    ];

    public string Name => name;

    public string World => Worlds.Processes;

    public IReadOnlyList<string> Catchers => catchers;

    public Task<(Verdict Verdict, string? Reason)> MeetAsync(string catcher, CancellationToken cancellation) => RunAsync(catcher, name, cancellation);

    /// <summary>Runs the named experiment on a mutant, or on correct nodes if the mutant is null.</summary>
    public static async Task<(Verdict Verdict, string? Reason)> RunAsync(string experiment, string? mutant, CancellationToken cancellation)
    {
        for (var run = 1; ; run++)
        {
            var found = await RunOnceAsync(experiment, mutant, cancellation);
            if (found.Verdict != Verdict.Unknown || run == Tries)
                return found;
        }
    }

    private static async Task<(Verdict Verdict, string? Reason)> RunOnceAsync(string experiment, string? mutant, CancellationToken cancellation)
    {
        var timeline = new DemoTimeline(silent: true);
        if (experiment is Demo)
        {
            var options = new DemoOptions(Nodes: 3, Requests: 200, Kill: null, Seed, "demo", Groups: 1, []) { Mutant = mutant };
            var report = await DemoCommand.RunAsync(options, timeline, keep: false, cancellation);
            return (report.Verdict, report.Reason);
        }

        var onCluster = (IClusterExperiment)ExperimentCommand.Experiments.Single(each => string.Equals(each.Name, experiment, StringComparison.Ordinal));
        try
        {
            var trial = await new ClusterTrial(onCluster, timeline, new RunRecorder(timeline), Seed) { Mutant = mutant }
                .RunAsync(nodes: null, inNamespaces: false, keep: false, cancellation);
            cancellation.ThrowIfCancellationRequested();
            return (trial.Finding.Verdict, trial.Finding.Reason);
        }
        catch (ClusterException e)
        {
            return (Verdict.Unknown, e.Message);
        }
    }
}
