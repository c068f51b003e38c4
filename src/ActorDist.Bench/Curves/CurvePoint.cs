using ActorDist.Bench.Registers.Loads;

namespace ActorDist.Bench.Curves;

/// <summary>What was measured at one size.</summary>
/// <param name="Curve">What grows.</param>
/// <param name="Operation">What was measured.</param>
/// <param name="Size">How far it has grown.</param>
/// <param name="Use">The operation: medians of the rounds.</param>
/// <param name="MakeCpuMicros">Processor time of all nodes for each item that was made since the point before; null at the first, and where none was.</param>
/// <param name="AnonymousBytes">The most memory that one node kept.</param>
internal sealed record CurvePoint(string Curve, string Operation, int Size, Measurement Use, double? MakeCpuMicros, long AnonymousBytes);
