namespace ActorDist.Core.Lifecycle;

/// <summary>
/// How far an actor system is on its way out of the cluster. The default is one that stays. Akka reports a downing, a leave and a
/// shutdown independently and in any order, so each is a step of its own, and no step is ever undone.
/// </summary>
/// <param name="Steps">The steps so far.</param>
/// <param name="Reason">Why the lifecycle has decided to stop, or null if it has not.</param>
internal readonly record struct Departure(DepartureSteps Steps, string? Reason)
{
    /// <summary>Whether the lifecycle has decided to stop. It then starts no join, and needs no timer.</summary>
    public bool IsDecided => Reason is not null;

    /// <summary>A node that has downed itself restarts once its shutdown has begun. Earlier, its host would start a leave.</summary>
    public bool MayRestart => !Has(DepartureSteps.Leaving) && (!Has(DepartureSteps.Downed) || Has(DepartureSteps.ShuttingDown));

    /// <summary>The status to show, or null if the node stays.</summary>
    public LifecycleStatus? Status
    {
        get
        {
            if (Has(DepartureSteps.Leaving))
                return LifecycleStatus.Leaving;
            if (IsDecided || Has(DepartureSteps.Downed))
                return new(LifecycleState.Stopping, Reason ?? "The node was downed.");
            return null;
        }
    }

    public bool Has(DepartureSteps step) => (Steps & step) == step;

    public Departure After(DepartureSteps step) => this with { Steps = Steps | step };

    /// <summary>A host that stops for a restart leaves too. That leave is not the node's last.</summary>
    public Departure AfterLeaving() => Has(DepartureSteps.Ended) ? this : After(DepartureSteps.Leaving);

    public Departure AfterDowningSelf(string reason) => new(Steps | DepartureSteps.Downed, Reason ?? reason);

    public Departure AfterEnding(string reason) => new(Steps | DepartureSteps.Ended, reason);
}

/// <summary>The steps of a <see cref="Departure"/>.</summary>
[Flags]
internal enum DepartureSteps
{
    None = 0,

    /// <summary>The node goes for good: it was stopped, told to leave, or downed by a command.</summary>
    Leaving = 1,

    /// <summary>The member is Down, or the node has asked for that.</summary>
    Downed = 2,

    /// <summary>Akka's coordinated shutdown has begun.</summary>
    ShuttingDown = 4,

    /// <summary>The host was told to restart or to exit.</summary>
    Ended = 8,
}
