using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Membership.Discovery;
using ActorDist.Cluster.Registers.OldCopies;
using ActorDist.Cluster.Registers.Rejoining;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Bootstrap;
using ActorDist.Core.Lifecycle;
using ActorDist.Management.Membership;
using Akka;
using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Hosting;

namespace ActorDist.Cluster.Lifecycle;

internal static class LifecycleHosting
{
    /// <summary>
    /// Lets a node of its own join a cluster. Akka gets the seeds only if the disk is empty, because a first seed forms a new cluster if no
    /// other seed answers in time.
    /// </summary>
    public static AkkaConfigurationBuilder AddJoining(
        this AkkaConfigurationBuilder akka, LifecycleOptions plan, PeerSearch? search, params string[] roles)
    {
        var usesSeeds = !plan.HasData && search is null;
        string[] seeds = [.. plan.Seeds.Select(seed => seed.Text)];
        akka.WithClustering(new ClusterOptions { Roles = roles, SeedNodes = usesSeeds ? seeds : null });
        if (!usesSeeds)
        {
            var advice = search is null ? JoinAdvice.OfReplica([.. seeds.Select(Address.Parse)]) : JoinAdvice.OfDiscovery;
            akka.AddHocon("akka.cluster.seed-nodes = []", HoconAddMode.Prepend).WithActors((system, _) => advice.UseFor(system));
        }

        // The lifecycle retries long before this timeout, so a discovered node never forms a cluster just because the others are silent.
        if (search is not null || plan.SeedRetry is not null)
            akka.AddHocon("akka.cluster.seed-node-timeout = 10m", HoconAddMode.Prepend);
        return akka;
    }

    /// <summary>Starts the lifecycle of a node with registers. Call it before any check that reports to it.</summary>
    public static AkkaConfigurationBuilder AddLifecycle(this AkkaConfigurationBuilder akka, LifecycleOptions plan, PeerSearch? search) =>
        akka.WithActors((system, _, services) =>
        {
            var engine = services.GetService<ReplicaEngine>()!;
            var options = services.GetService<EngineOptions>()!;
            var plain = new PlainMembers(services.GetService<NodeDisk>()!.Directory.Path);
            var reader = new NodeViewReader(services.GetService<NodeDirectory>()!, services.GetService<PeersFile>()!, plain, ReadReplica);
            Start(system, plan, search, reader, options.OnFatal);
            if (!plan.IsEmbedded)
                SaveMarksWhenDowned(CoordinatedShutdown.Get(system), engine);

            Standing ReadReplica() => new(options.Node, engine.Cluster, engine.Replica?.Configuration ?? Configuration.None);
        });

    internal static void Start(
        ActorSystem system, LifecycleOptions plan, PeerSearch? search, NodeViewReader reader, Action<Exception> endNode)
    {
        var props = Props.Create(() => new LifecycleActor(plan, search, reader, endNode)).WithDeploy(Deploy.Local);
        var lifecycle = system.ActorOf(props, LifecycleActor.Name);
        system.EventStream.Subscribe(lifecycle, typeof(LifecycleInput));
        if (plan.IsEmbedded)
            return;

        var shutdown = CoordinatedShutdown.Get(system);
        shutdown.AddTask(CoordinatedShutdown.PhaseBeforeServiceUnbind, "decide-on-restart", () =>
            lifecycle.Ask<Done>(new LifecycleInput.ShutdownBegan(shutdown.ShutdownReason is CoordinatedShutdown.ClusterDowningReason)));
    }

    /// <summary>A downed node cannot refresh its stale reads. The shutdown does not wait, because the disk may hang.</summary>
    private static void SaveMarksWhenDowned(CoordinatedShutdown shutdown, ReplicaEngine engine) =>
        shutdown.AddTask(CoordinatedShutdown.PhaseBeforeServiceUnbind, "save-chosen-marks", () =>
        {
            if (shutdown.ShutdownReason is CoordinatedShutdown.ClusterDowningReason)
                _ = engine.CallAsync(static (running, _) => running.Replica?.SaveChosenMarks());
            return Task.FromResult(Done.Instance);
        });
}
