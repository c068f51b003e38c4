using ActorDist.Cluster.Hosting;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Registers;
using ActorDist.Coordination.Embedded;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.DependencyInjection;
using Akka.Event;
using Akka.Hosting;

namespace ActorDist.Coordination;

/// <summary>A lease on the locks that <c>AddActorDist</c> runs in this application.</summary>
public sealed class EmbeddedLeaseOption : LeaseOption
{
    /// <inheritdoc/>
    public override string ConfigPath => "akka.coordination.lease.actordist-embedded";

    /// <inheritdoc/>
    public override Type Class => typeof(EmbeddedLease);

    /// <summary>
    /// If true, the default, a member that is not a replica takes the place of a replica that leaves the cluster or is removed from it.
    /// Set it to false on all members to change the replica set only through <see cref="IReplicas"/>.
    /// </summary>
    public bool ReplaceReplicas { get; set; } = true;

    /// <inheritdoc/>
    public override void Apply(AkkaConfigurationBuilder builder, Setup? setup = null)
    {
        base.Apply(builder, setup);
        builder.WithActors((system, _) => EmbeddedLockNode.RecipesOf(system));
        // Extend the phase in which a leaving replica waits for its replacement, within the 30 s that hosts and Kubernetes allow for
        // shutdown.
        if (ReplaceReplicas)
            builder.AddHocon("akka.coordinated-shutdown.phases.cluster-exiting.timeout = 20s", HoconAddMode.Append);
        builder.AddStartup((system, _) => Start(system));
    }

    private static async Task UntilTerminatedAsync(ActorSystem system, string job, Func<CancellationToken, Task> run)
    {
        var terminated = new CancellationTokenSource();
        system.RegisterOnTermination(terminated.Cancel);
        try
        {
            await run(terminated.Token);
        }
        catch (Exception e) when (!terminated.IsCancellationRequested)
        {
            system.Log.Error(e, "The embedded lease has stopped {0}", job);
        }
    }

    private void Start(ActorSystem system)
    {
        var services = DependencyResolver.For(system).Resolver;
        var releases = new UnfinishedReleases(system, services.GetService<NodeFolder>().Directory.Path);
        _ = UntilTerminatedAsync(system, "releasing the leases of the last run", releases.RunAsync);
        if (!ReplaceReplicas)
            return;
        var succession = new ReplicaSuccession(system, services.GetService<IReplicas>(), services.GetService<NodeDirectory>());
        _ = UntilTerminatedAsync(system, "replacing replicas", succession.RunAsync);
    }
}
