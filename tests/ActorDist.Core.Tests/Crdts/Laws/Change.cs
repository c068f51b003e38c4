using System.Collections.Immutable;
using ActorDist.Core.Clocks;

namespace ActorDist.Core.Tests.Crdts.Laws;

/// <summary>An update, with the updates that its replica had seen before it.</summary>
/// <param name="Id">The update's number.</param>
/// <param name="Origin">The replica that made it.</param>
/// <param name="Step">The operation and its arguments.</param>
/// <param name="Seen">The numbers of the updates that the replica had seen.</param>
public sealed record Change(int Id, Origin Origin, Step Step, ImmutableHashSet<int> Seen)
{
    public bool Saw(Change other) => Seen.Contains(other.Id);
}
