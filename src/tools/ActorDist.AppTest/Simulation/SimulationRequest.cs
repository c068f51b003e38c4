using ActorDist.AppTest.Runs;
using ActorDist.Harness.Processes;

namespace ActorDist.AppTest.Simulation;

/// <summary>Tells a simulation process what to run, and where to write its progress and its result.</summary>
internal sealed record SimulationRequest(ClusterSpec Cluster, TestSettings Settings, string Folder)
{
    /// <summary>One JSON event on each line.</summary>
    public string ProgressFile => Path.Combine(Folder, "progress.jsonl");

    public string ResultFile => Path.Combine(Folder, "result.json");
}
