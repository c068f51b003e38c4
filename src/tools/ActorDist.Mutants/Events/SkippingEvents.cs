using ActorDist.Cluster.Events;
using ActorDist.Cluster.Events.Gathering;

namespace ActorDist.Mutants.Events;

/// <summary>Broken: a client that resumes the stream silently misses one event.</summary>
internal sealed class SkippingEvents(EventSettings settings) : GatheredEvents(settings)
{
    /// <inheritdoc/>
    public override EventReader? TryOpen(EventPosition position)
    {
        if (position.Last.FirstOrDefault() is { IsNone: false } last)
            position.Take(last with { Sequence = last.Sequence + 1 }, out _);
        return base.TryOpen(position);
    }
}
