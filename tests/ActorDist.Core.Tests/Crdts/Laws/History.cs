namespace ActorDist.Core.Tests.Crdts.Laws;

/// <summary>
/// The updates that a replica has seen. Models compute a type's expected value from them, without states, merges or dots. See Burckhardt,
/// Gotsman, Yang and Zawirski, "Replicated Data Types: Specification, Verification, Optimality", 2014.
/// </summary>
public sealed class History(int acts, IEnumerable<Change> changes)
{
    public IReadOnlyList<Change> Changes { get; } = [.. changes.OrderBy(change => change.Id)];

    /// <summary>The changes of one kind.</summary>
    public IEnumerable<Change> Of(int act) => Changes.Where(change => change.Step.Act % acts == act);

    /// <summary>Whether any of <paramref name="others"/> causally follows <paramref name="change"/>.</summary>
    public static bool SeenBy(Change change, IEnumerable<Change> others) => others.Any(other => other.Saw(change));
}
