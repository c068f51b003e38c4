using ActorDist.Harness.Verdicts;

namespace ActorDist.Course.KillMatrix;

/// <summary>The result of one experiment against one mutant.</summary>
/// <param name="Mutant">The mutant's name.</param>
/// <param name="World">The world that it ran in.</param>
/// <param name="Catcher">The experiment, or the register simulation.</param>
/// <param name="Verdict">Only <see cref="Verdict.Violated"/> counts as caught.</param>
/// <param name="Reason">The explanation of the verdict.</param>
/// <param name="Seconds">How long it took.</param>
internal sealed record MutantTrial(string Mutant, string World, string Catcher, Verdict Verdict, string? Reason, double Seconds)
{
    /// <summary>Whether the mutant was caught.</summary>
    public bool IsCaught => Verdict == Verdict.Violated;
}
