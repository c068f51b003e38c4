namespace ActorDist.Bench.Checkers;

/// <summary>One checker's timing on a set of histories.</summary>
/// <param name="Histories">The name of the set.</param>
/// <param name="Judge">The checker's name.</param>
/// <param name="Count">The number of histories.</param>
/// <param name="Operations">Operations in them.</param>
/// <param name="Held">How many hold.</param>
/// <param name="Violated">How many are violated.</param>
/// <param name="Unknown">How many are undecided.</param>
/// <param name="P50Ms">The median time to check the whole set.</param>
/// <param name="MaxMs">The longest run.</param>
/// <param name="Mebibytes">Allocations per run, if known.</param>
internal sealed record CheckerRow(
    string Histories, string Judge, int Count, long Operations, int Held, int Violated, int Unknown, double P50Ms, double MaxMs, double? Mebibytes);
