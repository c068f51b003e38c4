using ActorDist.Harness.Verdicts;

namespace ActorDist.Course.KillMatrix;

/// <summary>A deliberately broken implementation and the experiments expected to detect it.</summary>
internal interface IMutant
{
    /// <summary>The name of the defect.</summary>
    string Name { get; }

    /// <summary>The world that the mutant runs in.</summary>
    string World { get; }

    /// <summary>The experiments expected to detect the mutant.</summary>
    IReadOnlyList<string> Catchers { get; }

    /// <summary>Runs one of <see cref="Catchers"/> against the mutant.</summary>
    /// <returns>The verdict, which is violated if the mutant was caught, and its reason.</returns>
    Task<(Verdict Verdict, string? Reason)> MeetAsync(string catcher, CancellationToken cancellation);
}
