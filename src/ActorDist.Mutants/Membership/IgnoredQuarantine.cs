using Akka.Actor;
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
            system.ActorSelection("/user/failed-join").Tell(PoisonPill.Instance, ActorRefs.NoSender);
    }
}
