using System.Collections.Concurrent;
using ActorDist.Core.Consensus;
using ActorDist.Core.Recipes;

namespace ActorDist.Cluster.Recipes;

/// <summary>
/// The places that callers of this node wait at: in the queue of a lock, inside a double barrier that has not opened. Whoever is the last to stop
/// waiting at one gives it up, so that nothing is granted to, and nobody goes on with, one who has gone.
/// </summary>
internal sealed class WaitingPlaces
{
    private readonly ConcurrentDictionary<(RegisterKey Key, string Session, string Name), int> _callers = new();

    /// <summary>A caller begins to wait.</summary>
    public void Enter(RegisterKey key, RecipeCommand command) =>
        _callers.AddOrUpdate((key, command.Session, command.Name), 1, static (_, count) => count + 1);

    /// <summary>A caller has stopped waiting.</summary>
    /// <returns>Whether it was the last one there.</returns>
    public bool Leave(RegisterKey key, RecipeCommand command)
    {
        var place = (key, command.Session, command.Name);
        if (_callers.AddOrUpdate(place, 0, static (_, count) => count - 1) > 0)
            return false;
        _callers.TryRemove(KeyValuePair.Create(place, 0));
        return true;
    }
}
