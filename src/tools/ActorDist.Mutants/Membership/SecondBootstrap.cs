using ActorDist.Cluster.Membership.Joining;
using ActorDist.Core.Lifecycle;
using Akka.Actor;
using Microsoft.Extensions.Hosting;

namespace ActorDist.Mutants.Membership;

/// <summary>Broken: a node that should wait to rejoin its previous cluster bootstraps a new one.</summary>
internal sealed class SecondBootstrap(ActorSystem system) : BackgroundService
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var cluster = Akka.Cluster.Cluster.Get(system);
        while (LifecycleBoard.Get(system).Status.State is not (LifecycleState.AwaitingMajority or LifecycleState.AwaitingLinks))
            await Task.Delay(Interval, stoppingToken);
        cluster.Join(cluster.SelfAddress);
    }
}
