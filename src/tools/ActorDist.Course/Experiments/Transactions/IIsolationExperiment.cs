using ActorDist.Core.Transactions;

namespace ActorDist.Course.Experiments.Transactions;

/// <summary>An experiment that covers all isolation levels and can be restricted to one.</summary>
internal interface IIsolationExperiment : IClusterExperiment
{
    /// <summary>Restricts the experiment to one level.</summary>
    IExperiment At(Isolation level);
}
