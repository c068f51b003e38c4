using System.Text.Json;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Verdicts;

namespace ActorDist.Course.Exercises;

/// <summary>Starts <c>actordist-exercise</c>, which runs a student's application in the simulator.</summary>
internal static class ExerciseHostProcess
{
    private static readonly SimulatorProgram Host = new("ActorDist.ExerciseHost", "actordist-exercise");

    /// <summary>Creates the patched runtime if necessary. Returns why the simulator cannot run here, or null.</summary>
    public static Task<string?> PrepareAsync(CancellationToken cancellation) => Host.ErrorOfAsync("--prepare", cancellation);

    /// <summary>Runs an exercise, and leaves the nodes' log in a folder.</summary>
    public static async Task<ExerciseOutcome> RunAsync(ExerciseRequest request, string folder, CancellationToken cancellation)
    {
        await File.WriteAllTextAsync(Path.Combine(folder, ExerciseRequest.FileName), JsonSerializer.Serialize(request), cancellation);
        if (await Host.ErrorOfAsync(folder, cancellation) is { } error)
            return new ExerciseOutcome(Verdict.Unknown, $"The run stopped. {error}");
        var outcome = await File.ReadAllTextAsync(Path.Combine(folder, ExerciseOutcome.FileName), cancellation);
        return JsonSerializer.Deserialize<ExerciseOutcome>(outcome)!;
    }
}
