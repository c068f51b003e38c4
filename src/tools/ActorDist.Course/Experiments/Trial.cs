using ActorDist.Harness.Runs;

namespace ActorDist.Course.Experiments;

/// <summary>An experiment's result and the cluster that produced it.</summary>
/// <param name="Finding">The result.</param>
/// <param name="Nodes">The node names. Empty for a simulation.</param>
/// <param name="Settings">Overrides of the lab profile.</param>
internal sealed record Trial(Finding Finding, IReadOnlyList<string> Nodes, IReadOnlyList<string> Settings);
