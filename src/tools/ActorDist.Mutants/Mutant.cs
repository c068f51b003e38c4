using ActorDist.Autoscale.Cloud;
using ActorDist.Autoscale.Convergence.Running;
using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.Requests;
using ActorDist.Cluster.Clocks;
using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Events;
using ActorDist.Cluster.Events.Gathering;
using ActorDist.Cluster.Quorum;
using ActorDist.Cluster.Quorum.Channel;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Replicas;
using ActorDist.Cluster.Transactions;
using ActorDist.Core.Quorum;
using ActorDist.Core.StateMachines;
using ActorDist.Core.Transactions;
using ActorDist.Mutants.Cloud;
using ActorDist.Mutants.Crdts;
using ActorDist.Mutants.Events;
using ActorDist.Mutants.Faults;
using ActorDist.Mutants.Membership;
using ActorDist.Mutants.Quorum;
using ActorDist.Mutants.Recipes;
using ActorDist.Mutants.Registers;
using ActorDist.Mutants.Requests;
using ActorDist.Mutants.Transactions;
using ActorDist.Simulation.Disks;
using Akka.Actor;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace ActorDist.Mutants;

/// <summary>A node with one deliberate bug, introduced by replacing a service or overriding settings.</summary>
internal sealed record Mutant(string Name)
{
    /// <summary>All mutants. The kill matrix lists the experiments that must detect each.</summary>
    public static IReadOnlyList<Mutant> All { get; } =
    [
        new("read-from-one-replica") { Replace = parts => parts.Replace<IRegisters>((own, _) => new OwnReplicaRead(own)) },
        new("ack-before-majority") { Replace = parts => parts.Replace<EngineOptions>((own, _) => own with { Quorums = new OneVote() }) },
        new("blind-swap") { Replace = parts => parts.Replace<IRegisters>((own, _) => new BlindSwap(own)) },
        new("order-by-wall-clock") { Replace = parts => parts.Replace<IRegisters>((own, node) => new WallClockOrder(own, node.GetRequiredService<NodeClock>())) },
        new("own-appends-first") { Replace = parts => parts.Replace<IRegisters>((own, _) => new OwnAppendsFirst(own)) },
        WithMachine("no-fence", new UnfencedMachine()),
        WithMachine("apply-twice", new RepeatingGroup()),
        new("retry-applies-again")
        {
            Replace = parts => parts.Replace<IEffectStore>((own, node) =>
                new ReappliedRetries(own, node.GetRequiredService<IConsensus>(), node.GetRequiredService<ScalingGroups>())),
        },
        new("lost-operation-ids") { Replace = parts => parts.Replace<IEffectStore>((own, _) => new ForgottenIds(own)) },
        new("connections-ignored") { Replace = parts => parts.Replace<ICloud>((own, _) => new IgnoredConnections(own)) },
        new("forgotten-names") { Replace = parts => parts.Replace<IConsensus>((own, _) => new KeyDroppingConsensus(own)) },
        new("names-soon-forgotten") { Replace = parts => parts.Replace<IConsensus>((own, _) => new ShortMemory(own)) },
        new("records-dropped-early") { Replace = parts => parts.Replace<EngineOptions>((own, _) => AssumedAcknowledgements.In(own)) },
        new("record-never-written") { Replace = parts => parts.Replace<IConsensus>((own, _) => new DroppedRecords(own)) },
        new("names-looked-up-anew")
        {
            Replace = parts => parts.Replace<ScalingGroups>((_, node) =>
                new ScalingGroups(node.GetRequiredService<IConsensus>(), node.GetRequiredService<IConvergence>(), TimeProvider.System)),
        },
        new("sloppy-owner")
        {
            // The owner answers from its own memory, and changes the group without asking whether another owner has.
            Replace = parts => parts.Replace<IEffectStore>((own, _) =>
                new AsynchronousEffectStore(new ForgottenIds(own), TimeSpan.FromMilliseconds(100), TimeProvider.System)),
        },
        new("ack-without-write") { Replace = parts => parts.Replace<IEffectStore>((own, _) => new UnwrittenEffects(own)) },
        new("quorum-of-one-answer") { Replace = parts => parts.Replace<IQuorum>((own, _) => new AlteredQuorum(own) { Get = asked => asked with { R = QuorumSize.One } }) },
        new("sloppy-where-strict") { Replace = parts => parts.Replace<IQuorum>((own, _) => new AlteredQuorum(own) { Put = asked => asked with { Sloppy = true } }) },
        new("forgotten-context") { Replace = parts => parts.Replace<IQuorum>((own, _) => new AlteredQuorum(own) { ForgetsContext = true }) },
        new("skipped-hint") { Replace = parts => parts.Replace<IQuorumChannel>((own, _) => new UndeliveredHints(own)) },
        new("leave-before-hand-over") { Replace = parts => parts.RemoveAll<IReplicatedStore>() },
        new("copied-disk-votes") { Settings = ["actordist.storage.accept-loss=on"] },
        new("no-room-kept") { Settings = ["actordist.storage.keep-free=0"] },
        new("syncs-ignored") { Replace = _ => IgnoredSyncs.Begin() },
        new("request-name-ignored") { Replace = parts => parts.Replace<ITransactions>((own, _) => new KeyDroppingTransactions(own)) },
        new("no-commit-wait") { Replace = parts => parts.Replace<ITransactions>((own, _) => new UnwaitedTimestamps(own)) },
        .. Weaker(
            ("transactions-in-parts", Isolation.None), ("locks-ignored-by-readers", Isolation.ReadUncommitted), ("reads-not-confirmed", Isolation.ReadCommitted),
            ("reads-not-locked", Isolation.Snapshot), ("snapshots-of-the-past", Isolation.Serializable)),
        new("last-write-wins-merge") { Settings = ["actordist.quorum.mode=last-write-wins"] },
        new("overwrite-not-merge") { Replace = parts => parts.Replace<ICrdts>((own, _) => new OverwrittenCrdts(own)) },
        new("old-copies-count") { Replace = parts => parts.Replace<CrdtSettings>((own, _) => own with { MarksLast = TimeSpan.FromDays(10) }) },
        new("event-lost-on-return") { Replace = parts => parts.Replace<GatheredEvents>((_, node) => new SkippingEvents(node.GetRequiredService<EventSettings>())) },
        new("links-not-slowed") { Replace = parts => parts.AddHostedService<UnslowedLinks>() },
        new("cut-off-is-dead") { Replace = parts => parts.AddHostedService(node => new PrematureRemoval(node.GetRequiredService<ActorSystem>(), PrematureRemoval.IsUnreachable)) },
        new("late-is-dead") { Replace = parts => parts.AddHostedService(node => new PrematureRemoval(node.GetRequiredService<ActorSystem>(), PrematureRemoval.IsLate)) },
        new("founds-another-cluster") { Replace = parts => parts.AddHostedService<SecondBootstrap>() },
        new("resolver-only") { Settings = ["actordist.takeover.early-minority.enabled=off"] },
        new("quarantine-ignored") { Replace = parts => parts.AddHostedService<IgnoredQuarantine>() },
        new("silent-stays-member")
        {
            Settings = ["akka.cluster.downing-provider-class=\"\"", "actordist.takeover.evidence=off", "actordist.takeover.early-minority.enabled=off"],
        },
    ];

    /// <summary>Setting overrides, as path=value.</summary>
    public IReadOnlyList<string> Settings { get; init; } = [];

    /// <summary>Replaces the node's services.</summary>
    public Action<IServiceCollection> Replace { get; init; } = static _ => { };

    /// <summary>Creates mutants that each cap the isolation level.</summary>
    private static IEnumerable<Mutant> Weaker(params (string Name, Isolation Most)[] mutants) => mutants.Select(each =>
        new Mutant(each.Name) { Replace = parts => parts.Replace<ITransactions>((own, _) => new WeakerTransactions(own, each.Most)) });

    private static Mutant WithMachine(string name, IStateMachine broken) =>
        new(name) { Replace = parts => parts.Replace<EngineOptions>((own, _) => own with { Machines = With(own.Machines, broken) }) };

    private static StateMachineSet With(StateMachineSet own, IStateMachine broken) => new(own.Kinds.Select(kind =>
        string.Equals(kind, broken.Kind, StringComparison.Ordinal) ? broken
        : own.TryGet(kind, out var machine) ? machine
        : throw new InvalidOperationException($"There is no machine of kind {kind}.")));
}
