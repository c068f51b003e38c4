using System.Runtime.InteropServices;
using CsCheck;

namespace ActorDist.Core.Tests.Crdts.Laws;

/// <summary>One random step: a replica merges the state of another replica, or updates its own.</summary>
/// <param name="Replica">The replica that takes the step.</param>
/// <param name="From">The replica to merge from, or null for an update.</param>
/// <param name="Act">Selects the operation, modulo the number of operations that the type has.</param>
/// <param name="A">The operation's first argument.</param>
/// <param name="B">The operation's second argument.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct Step(int Replica, int? From, int Act, int A, int B)
{
    public const int Replicas = 3;

    public static readonly Gen<Step[]> Scripts = Gen.Select(
        Gen.Int[0, Replicas - 1], Gen.Int[0, 2], Gen.Int[0, Replicas - 1], Gen.Int[0, 59], Gen.Int[0, 2], Gen.Int[0, 2],
        (replica, isMerge, from, act, a, b) => new Step(replica, isMerge == 0 ? from : null, act, a, b)).Array[0, 40];

    /// <summary>The texts that stand for <see cref="A"/> and <see cref="B"/>.</summary>
    public string X => "xyz"[A].ToString();

    public string Y => "xyz"[B].ToString();
}
