using Akka.Actor;

namespace ActorDist.Management.Problems;

/// <summary>
/// Decides whether a failed actor has stopped for good. That is not so if its parent starts children on demand, because the next message
/// would start it again. Not thread-safe.
/// </summary>
internal sealed class StoppedActors(ExtendedActorSystem system)
{
    /// <summary>A parent with more children than this is taken to start them on demand. It also bounds the cost of a check.</summary>
    private const int MaxFixedChildren = 100;

    private Dictionary<IActorRef, Family> _previous = [];
    private Dictionary<IActorRef, Family> _current = [];

    /// <summary>Forgets the parents that the last check did not ask about.</summary>
    public void BeginCheck()
    {
        _previous = _current;
        _current = [];
    }

    /// <summary>Call it in every check after the actor's failure, so that it sees the children that the parent starts.</summary>
    public bool StaysStopped(string actor)
    {
        if (actor.Split('/') is not ["", "user", .. var ancestors, var name] || !IsChosenName(name))
            return false;

        // The guardian never starts a top-level actor again.
        if (ancestors.Length == 0)
            return system.Guardian.GetChild([name]).IsNobody();
        if (system.Guardian.GetChild(ancestors) is not ActorRefWithCell { Underlying: not null } parent)
            return false;
        return !StartsOnDemand(parent, name) && parent.GetSingleChild(name).IsNobody();
    }

    /// <summary>An actor with a generated name was not meant to last.</summary>
    private static bool IsChosenName(string name) => name is [not '$', ..];

    private bool StartsOnDemand(ActorRefWithCell parent, string failedChild)
    {
        var children = parent.Children.Take(MaxFixedChildren + 1).ToList();
        var running = children.Where(child => IsChosenName(child.Path.Name)).ToHashSet();
        var earlier = _previous.GetValueOrDefault(parent);
        var family = earlier ?? _current.GetValueOrDefault(parent) ?? new Family(running);
        _current[parent] = family;
        if (earlier is null)
            family.Names.Add(failedChild);

        // A child can start and fail between two checks.
        var hasStartedChild = !family.Names.Contains(failedChild) || !running.IsSubsetOf(family.Children);
        if (hasStartedChild || children.Count > MaxFixedChildren)
            family.StartsOnDemand = true;
        return family.StartsOnDemand;
    }

    /// <summary>A parent's children at the first check after a failure.</summary>
    private sealed class Family(HashSet<IActorRef> children)
    {
        public HashSet<IActorRef> Children { get; } = children;

        /// <summary>Includes the children that had already failed.</summary>
        public HashSet<string> Names { get; } = children.Select(child => child.Path.Name).ToHashSet(StringComparer.Ordinal);

        public bool StartsOnDemand { get; set; }
    }
}
