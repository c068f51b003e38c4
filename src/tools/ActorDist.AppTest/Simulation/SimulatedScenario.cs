using System.Text.Json;
using ActorDist.AppTest.Runs;
using ActorDist.Harness.Runs;
using ActorDist.Harness.Verdicts;
using ActorDist.Simulation.Isolation;

namespace ActorDist.AppTest.Simulation;

/// <summary>Runs inside the simulation. Its clock, its random numbers and its sockets are simulated.</summary>
internal static class SimulatedScenario
{
    public static async Task RunAsync(SimulationRequest request)
    {
        // The scenario reaches the application only through HTTP.
        StringHashes.DifferByProcess = true;
        TestResult result;
        try
        {
            var cluster = await SimulatedAppCluster.StartAsync(request.Cluster);
            using var run = new TestRun(cluster, request.Settings, new Random(request.Settings.Seed), Report, CancellationToken.None);
            result = await run.RunAsync();
            result = result with { Messages = cluster.Traces.DiagramOf(result) };
        }
        catch (TestEndedException e)
        {
            result = new TestResult(Verdict.Unknown, e.Message) { Details = e.Details };
        }

        await File.WriteAllTextAsync(request.ResultFile, JsonSerializer.Serialize(result));

        void Report(RunEvent added)
        {
            // The nodes' log counts from the start of the machines, so it gets the events too.
            Console.WriteLine($"{added.What}: {added.Detail}");
            File.AppendAllText(request.ProgressFile, $"{JsonSerializer.Serialize(added)}\n");
        }
    }
}
