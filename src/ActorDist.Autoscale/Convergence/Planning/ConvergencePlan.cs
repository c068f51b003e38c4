namespace ActorDist.Autoscale.Convergence.Planning;

/// <summary>The actions of one convergence round.</summary>
/// <param name="NewVictims">The servers newly selected for deletion. They must be recorded before any step runs.</param>
/// <param name="Steps">The cloud calls to make in this round.</param>
/// <param name="Waiting">The number of servers that are building, busy or draining, or whose creation or deletion is not yet
/// visible.</param>
/// <param name="Postponed">The number of steps left for later rounds.</param>
/// <param name="Short">The number of surplus servers that cannot be deleted because they are protected.</param>
internal sealed record ConvergencePlan(
    IReadOnlyList<string> NewVictims, IReadOnlyList<PlanStep> Steps, int Waiting, int Postponed, int Short)
{
    /// <summary>Whether there is nothing left to do or wait for.</summary>
    public bool IsConverged => NewVictims.Count == 0 && Steps.Count == 0 && Waiting == 0 && Postponed == 0;

    /// <summary>The existing servers that need a step, in this round or a later one.</summary>
    internal IReadOnlyList<string> Unsettled { get; init; } = [];
}

/// <summary>The limits of one round.</summary>
/// <param name="MaxCreates">The maximum number of servers to create.</param>
/// <param name="MaxDeletes">The maximum number of delete, disown, drain and detach calls. The same limit applies separately to attach
/// calls.</param>
/// <param name="BuildTimeout">How long a server may build before it is deleted and replaced.</param>
internal sealed record PlanLimits(int MaxCreates, int MaxDeletes, TimeSpan BuildTimeout);
