using ActorDist.Bench.Registers.Loads;

namespace ActorDist.Bench.Curves;

/// <summary>The measurements at one size.</summary>
/// <param name="Curve">The curve's name.</param>
/// <param name="Operation">The measured operation.</param>
/// <param name="Size">The parameter value.</param>
/// <param name="Use">The operation: medians of the rounds.</param>
/// <param name="MakeCpuMicros">Total node CPU time per item created since the previous point. Null at the first point, or if none was
/// created.</param>
/// <param name="AnonymousBytes">The largest anonymous memory of any node.</param>
internal sealed record CurvePoint(string Curve, string Operation, int Size, Measurement Use, double? MakeCpuMicros, long AnonymousBytes);
