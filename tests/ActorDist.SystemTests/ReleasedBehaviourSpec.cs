using ActorDist.SystemTests.ReleasedBehaviour;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests;

/// <summary>
/// Replays the scripts in the folder ReleasedBehaviour, and expects the answers that the last release gave. Additions pass.
/// To record the answers that are missing, set ACTORDIST_RECORD_FROM to a built checkout.
/// </summary>
[FullTier]
public sealed class ReleasedBehaviourSpec
{
    [Theory]
    [InlineData(Step.Json)]
    [InlineData(Step.Rows)]
    public Task One_node_answers_as_the_last_release_did(string format) => CheckAsync(
        "one-node.txt",
        format,
        // Collecting a tombstone raises the first version of later registers, so a slow run would get other answers.
        () => RealCluster.Of(1, Downing.Off, "actordist.registers.collect-after=30m"));

    [Theory]
    [InlineData(Step.Json)]
    [InlineData(Step.Rows)]
    public Task Four_nodes_and_a_cloud_answer_as_the_last_release_did(string format) =>
        CheckAsync("four-nodes.txt", format, () => RealCluster.Of(4) with { Cloud = CloudSpec.Of(freePort: true, buildTime: "0") });

    private static async Task CheckAsync(string name, string format, Func<ClusterSpec> newCluster)
    {
        var script = Path.Combine(Script.Root, "tests/ActorDist.SystemTests/ReleasedBehaviour", name);
        var steps = Step.Read(script);
        if (Environment.GetEnvironmentVariable("ACTORDIST_RECORD_FROM") is { Length: > 0 } release)
        {
            var first = await Replay.RunAsync(steps, newCluster(), format, release);
            var second = await Replay.RunAsync(steps, newCluster(), format, release);
            foreach (var (step, answer) in first)
                step.Answers.TryAdd(format, AnswerMask.Of(step, answer, second[step]));
            Step.Write(script, steps);
        }

        List<string> breaks = [];
        foreach (var (step, now) in await Replay.RunAsync(steps, newCluster(), format, Script.Root))
        {
            if (!step.Answers.TryGetValue(format, out var released))
                breaks.Add($"{step.Line}\n has no recorded answer");
            else if (!new AnswerMatch(step.MayGrow).Keeps(released, now))
                breaks.Add($"{step.Line}\n released: {Step.Show(released)}\n now: {Step.Show(now)}");
        }

        Assert.True(breaks.Count == 0, string.Join('\n', breaks));
    }
}
