namespace ActorDist.Autoscale.Convergence.Converging;

/// <summary>The phase of a converger.</summary>
internal enum ConvergerPhase
{
    /// <summary>No work is pending: the group has converged or is paused.</summary>
    Idle,

    /// <summary>Claiming a new epoch.</summary>
    Claiming,

    /// <summary>Sending the new epoch to the cloud.</summary>
    Fencing,

    /// <summary>Reading the group's desired state.</summary>
    Reading,

    /// <summary>Listing the group's servers.</summary>
    Gathering,

    /// <summary>Recording the servers selected for deletion.</summary>
    Recording,

    /// <summary>Executing the plan's cloud calls.</summary>
    Executing,

    /// <summary>Reporting the servers, and clearing the dirty flag if the group has converged.</summary>
    Settling,

    /// <summary>Waiting to poll again, or backing off after a failure.</summary>
    Pausing,

    /// <summary>Stopped permanently.</summary>
    Stopped,
}
