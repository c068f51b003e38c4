using System.Runtime.Loader;
using System.Text.Json;
using ActorDist.Course.Exercises;
using ActorDist.Harness.Verdicts;
using ActorDist.Simulation;
using ActorDist.Simulation.Isolation;

namespace ActorDist.ExerciseHost;

/// <summary>
/// Runs the exercise that a folder requests, and writes the outcome there. Only the student's assembly is new. Akka comes from this
/// program, in which it is already compiled to machine code.
/// </summary>
internal sealed class ExerciseRun(string folder)
{
    private static readonly TimeSpan StepTimeout = TimeSpan.FromMinutes(1);

    public ExerciseRequest Request { get; } =
        JsonSerializer.Deserialize<ExerciseRequest>(File.ReadAllText(Path.Combine(folder, ExerciseRequest.FileName)))!;

    private string Copy => Path.Combine(folder, Path.GetFileName(Request.Assembly));

    /// <summary>Gives each node its own static fields. A static set of request IDs would otherwise survive every kill.</summary>
    public void Prepare() => StaticsRewriter.Rewrite(Request.Assembly, Copy);

    public void SimulateAndExit()
    {
        var output = Path.GetDirectoryName(Request.Assembly)!;
        AssemblyLoadContext.Default.Resolving += (context, name) =>
            Path.Combine(output, $"{name.Name}.dll") is var file && File.Exists(file) ? context.LoadFromAssemblyPath(file) : null;
        var cluster = new ExerciseCluster(AssemblyLoadContext.Default.LoadFromAssemblyPath(Copy));
        MachineLog.Capture(folder).Written = cluster.ReadLog;
        SimulatedWorld.IsActive = true;
        Simulator.Rejected = Simulator.Stop;

        ExerciseOutcome? outcome = null;
        var failure = Simulator.Run(
            Request.Seed,
            async () =>
            {
                Content.Build = output;
                outcome = await RunAsync(cluster);
            },
            StepTimeout);
        if (failure is not null)
            outcome = new ExerciseOutcome(Verdict.Unknown, $"The run stopped. {failure}");
        outcome = outcome! with { Steps = cluster.Steps };
        if (outcome.Verdict != Verdict.Held)
            outcome = outcome with { Counterexample = cluster.Counterexample() };
        File.WriteAllText(Path.Combine(folder, ExerciseOutcome.FileName), JsonSerializer.Serialize(outcome));
        Simulator.Exit(0);
    }

    private async Task<ExerciseOutcome> RunAsync(ExerciseCluster cluster)
    {
        try
        {
            await cluster.StartAsync();
            var summary = await WorkAsync(cluster, new Random(Request.Seed));
            return cluster.HasBlockedPackets
                ? new ExerciseOutcome(Verdict.Held, summary)
                : new ExerciseOutcome(Verdict.Unknown, "No partition held back a message, so the run has tested none.");
        }
        catch (ExerciseEndedException ended)
        {
            return new ExerciseOutcome(ended.Verdict, ended.Message);
        }
    }

    private Task<string> WorkAsync(ExerciseCluster cluster, Random random)
    {
        var exercise = Exercise.Find(Request.Exercise);
        if (exercise == Exercise.Quorum)
            return new QuorumWorkload(cluster).RunAsync(random);
        if (exercise == Exercise.VectorClock)
            return new VectorClockWorkload(cluster).RunAsync(random);
        return new OnceWorkload(cluster).RunAsync(random);
    }
}
