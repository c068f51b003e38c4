using ActorDist.Management.AkkaBindings;
using Akka.Actor;

namespace ActorDist.Management.Problems;

/// <summary>Visits all local actors over and over, a bounded number at a time.</summary>
internal sealed class ActorWalk(ExtendedActorSystem system)
{
    public const int ActorsPerStep = 15_000;

    private readonly Queue<ActorRefWithCell> _unvisited = new();

    public bool HasEndedPass => _unvisited.Count == 0;

    /// <summary>Continues the current pass, parents first, or starts the next one.</summary>
    public IEnumerable<ActorRefWithCell> Step()
    {
        if (HasEndedPass)
        {
            AddChildren((ActorRefWithCell)system.Guardian);
            AddChildren((ActorRefWithCell)system.SystemGuardian);
            foreach (var deployed in ActorAccess.RemotelyDeployed(system))
                _unvisited.Enqueue(deployed);
        }

        for (var visited = 0; visited < ActorsPerStep && _unvisited.TryDequeue(out var actor); visited++)
        {
            AddChildren(actor);
            yield return actor;
        }
    }

    private void AddChildren(ActorRefWithCell parent)
    {
        if (!ActorAccess.MayHaveChildren(parent))
            return;
        foreach (var child in parent.Children.OfType<ActorRefWithCell>())
            _unvisited.Enqueue(child);
    }
}
