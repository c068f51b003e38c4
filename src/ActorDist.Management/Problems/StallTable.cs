using Akka.Actor;

namespace ActorDist.Management.Problems;

/// <summary>Follows the actors that have work, for as long as they stay at the same point of it.</summary>
/// <param name="pointOf">Returns null if an actor has no work, and otherwise a value that changes with its progress.</param>
internal sealed class StallTable(Func<ActorCell, StallTable.Point?> pointOf)
{
    /// <summary>Working actors are forgotten at the next check, so those of one step cannot crowd out a stuck one.</summary>
    private const int Capacity = 2 * ActorWalk.ActorsPerStep;

    private readonly Dictionary<ActorCell, Stall> _stalls = [];

    public void Visit(ActorCell actor, DateTimeOffset now)
    {
        if (_stalls.Count < Capacity && pointOf(actor) is { } point)
            _stalls.TryAdd(actor, new Stall(actor, point, now));
    }

    /// <summary>Forgets the actors that have moved on, and adds the time since the last call to the others.</summary>
    public void Advance(TimeSpan elapsed)
    {
        foreach (var (actor, stall) in _stalls)
        {
            if (actor.IsTerminated || pointOf(actor) != stall.Point)
                _stalls.Remove(actor);
            else
                stall.Duration += elapsed;
        }
    }

    public IEnumerable<Stall> LongerThan(TimeSpan duration) => _stalls.Values.Where(stall => stall.Duration >= duration);

    internal readonly record struct Point(long Number, object? Item = null);

    internal sealed record Stall(ActorCell Actor, Point Point, DateTimeOffset Since)
    {
        public TimeSpan Duration { get; set; }
    }
}
