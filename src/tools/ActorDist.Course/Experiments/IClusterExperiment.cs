using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;

namespace ActorDist.Course.Experiments;

/// <summary>An experiment on real processes.</summary>
internal interface IClusterExperiment : IExperiment
{
    /// <summary>The cluster that it needs, on free ports.</summary>
    ClusterSpec Cluster { get; }

    /// <summary>Whether the experiment supports extra nodes. They are not register replicas.</summary>
    bool TakesMoreNodes => false;

    /// <summary>True if the experiment cannot use network namespaces, because it slows links or adds nodes while running.</summary>
    bool NeedsSharedNetwork => false;

    /// <summary>Runs the experiment on a started cluster.</summary>
    /// <exception cref="ClusterException">A required step failed, so the verdict is unknown.</exception>
    Task<Finding> RunAsync(ExperimentCluster cluster, CancellationToken cancellation);
}
