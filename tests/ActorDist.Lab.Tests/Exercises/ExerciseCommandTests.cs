using System.CommandLine;
using ActorDist.Course.Maelstrom;
using Xunit;

namespace ActorDist.Lab.Tests.Exercises;

public sealed class ExerciseCommandTests
{
    [Theory]
    [InlineData("--nemesis kill", "--nemesis")]
    [InlineData("--node-count 5", "--node-count")]
    [InlineData("--seed 2 -- once", "once")]
    public async Task An_option_that_an_exercise_would_ignore_is_rejected(string options, string named)
    {
        await using var errors = new StringWriter();

        var exitCode = await NodeCommand.Create().Parse($"test -w akka-once --bin app {options}")
            .InvokeAsync(new InvocationConfiguration { Error = errors }, TestContext.Current.CancellationToken);

        Assert.Equal(2, exitCode);
        Assert.Equal($"error: akka-once chooses its own nodes, requests and faults. Remove {named}.", errors.ToString().Trim());
    }
}
