using ActorDist.Harness.Processes;
using ActorDist.SystemTests.ReleasedBehaviour;
using ActorDist.Testing.Release;
using Xunit;

namespace ActorDist.SystemTests;

/// <summary>
/// Replays the scripts in the folder ReleasedBehaviour, and expects the answers that the last release gave. Additions pass,
/// and so do the <see cref="IntendedChanges"/>.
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

        steps = StepChanges.Apply(steps, IntendedChanges.OfCheckout.Of(name));
        List<string> breaks = [];
        foreach (var (step, now) in await Replay.RunAsync(steps, newCluster(), format, Script.Root))
        {
            Assert.True(step.Answers.TryGetValue(format, out var expected), $"Record the {format} answer of '{step.Line}' in {name}.");
            if (new AnswerMatch(step.MayGrow).Keeps(expected, now))
                continue;

            breaks.Add($"{name}: {StepChanges.OfAnswer(step, format, AnswerMask.Of(step, now, now))}");
            breaks.Add($"    instead of {Step.Show(expected)}");
        }

        Assert.True(
            breaks.Count == 0,
            $"These answers differ from the last release's. {IntendedChanges.Advice} If users must send something else to get the old "
            + $"answer, end the line with '=> run NEW STEP' instead.\n{string.Join('\n', breaks)}");
    }
}
