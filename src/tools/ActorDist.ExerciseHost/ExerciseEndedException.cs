using ActorDist.Harness.Verdicts;

namespace ActorDist.ExerciseHost;

/// <summary>Ends an exercise at its first violation, or when it cannot go on.</summary>
internal sealed class ExerciseEndedException(Verdict verdict, string reason) : Exception(reason)
{
    public Verdict Verdict => verdict;
}
