namespace ActorDist.Course.Experiments;

/// <summary>
/// Demonstrates and checks one claim of the talk, in process (<see cref="ISimulatedExperiment"/>) or on a cluster
/// (<see cref="IClusterExperiment"/>).
/// </summary>
internal interface IExperiment
{
    /// <summary>Its name on the command line.</summary>
    string Name { get; }

    /// <summary>The falsifiable statement under test.</summary>
    string Claim { get; }

    /// <summary>The mechanism that should make the claim hold, for the report.</summary>
    string Explanation { get; }
}
