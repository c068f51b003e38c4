using Akka.Actor;
using Microsoft.Extensions.Hosting;

namespace ActorDist.Mutants.Membership;

/// <summary>Broken: a node that the others have quarantined goes on asking them to let it in.</summary>
/// <param name="system">The actor system.</param>
internal sealed class IgnoredQuarantine(ActorSystem system) : BackgroundService
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var turns = new PeriodicTimer(Interval);
        while (await turns.WaitForNextTickAsync(stoppingToken))
            system.ActorSelection("/user/quarantine").Tell(PoisonPill.Instance, ActorRefs.NoSender);
    }
}
