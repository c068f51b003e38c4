using ActorDist.Cluster.Membership.Joining;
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
        while (JoinBoard.Get(system).Waits is null)
            await Task.Delay(Interval, stoppingToken);
        cluster.Join(cluster.SelfAddress);
    }
}
