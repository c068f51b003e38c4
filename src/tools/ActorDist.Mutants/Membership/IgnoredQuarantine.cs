using ActorDist.Cluster.Lifecycle;
using Akka.Actor;
using Akka.Remote;
using Microsoft.Extensions.Hosting;

namespace ActorDist.Mutants.Membership;

/// <summary>Broken: a quarantined node keeps trying to join instead of restarting.</summary>
internal sealed class IgnoredQuarantine(ActorSystem system) : BackgroundService
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var turns = new PeriodicTimer(Interval);
        while (await turns.WaitForNextTickAsync(stoppingToken))
        {
            var lifecycle = ((ExtendedActorSystem)system).Guardian.GetChild([LifecycleActor.Name]);
            system.EventStream.Unsubscribe(lifecycle, typeof(ThisActorSystemQuarantinedEvent));
            system.EventStream.Unsubscribe(lifecycle, typeof(AssociationErrorEvent));
        }
    }
}
