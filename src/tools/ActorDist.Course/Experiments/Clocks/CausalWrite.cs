using ActorDist.Core.Clocks;

namespace ActorDist.Course.Experiments.Clocks;

/// <summary>A write with its true causal history and its clock values.</summary>
/// <param name="Node">The coordinating node.</param>
/// <param name="Past">The indexes of all writes to the object that happened before this one.</param>
/// <param name="Dot">The write's ID.</param>
/// <param name="Clock">The vector clock of the preceding read.</param>
/// <param name="Stamp">The time on the node's own clock.</param>
internal sealed record CausalWrite(string Node, IReadOnlySet<int> Past, string Dot, EventClock Clock, HybridTimestamp Stamp);
