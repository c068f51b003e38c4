using System.CommandLine;
using ActorDist.Lab.Processes;
using ActorDist.SystemTests.Doors;

namespace ActorDist.SystemTests.Health;

/// <summary>The walk on five simulated nodes, with the lab's own commands. ACTORDIST_SIMULATION_SEED picks another walk.</summary>
public abstract class SimulatedWalkSpec : HealthWalk
{
    private SimulatedWalkSpec(Downing downing)
        : base(5, downing)
    {
    }

    protected override TimeSpan Quiet => TimeSpan.FromSeconds(6);

    [SimulatedFact(MaxSimulatedMinutes = 30)]
    public Task Should_state_only_what_is_true_and_give_advice_that_works() =>
        WalkAsync(new Random(Random.Shared.Next()), "kill", "kill", "stop", "pause", "partition", "join", "leave", "up", "down");

    protected override async Task RunAsync(string[] words)
    {
        if (words is ["pbm", var node, .. var command])
        {
            using var pbm = await PbmSocket.ConnectAsync(Home.Node(node).Spec.PbmPort, Cancellation);
            Log((await pbm.RunAsync(command, isStreaming: false, Cancellation)).Text);
            return;
        }

        var exitCode = await ClusterCommand.Create().Parse([.. words.Skip(words[0] is "lab" ? 2 : 1), "--home", Home.Folder])
            .InvokeAsync(new InvocationConfiguration { ProcessTerminationTimeout = null, EnableDefaultExceptionHandler = false }, Cancellation);
        Log($"exit code {exitCode}");
    }

    protected override void Log(string text) => Console.WriteLine(text);

    protected override async Task<string> StatusAsync() => $"{await ClusterHealth.ReadAsync(Home, Cancellation)}";

    /// <summary>As in the demo and production profiles: a minority shuts down.</summary>
    [FullTier]
    public sealed class WithResolver() : SimulatedWalkSpec(Downing.OnCrashOrTimeout);

    /// <summary>As in the stage profile: both sides of a partition keep running.</summary>
    [FullTier]
    public sealed class WithoutResolver() : SimulatedWalkSpec(Downing.OnCrash);
}
