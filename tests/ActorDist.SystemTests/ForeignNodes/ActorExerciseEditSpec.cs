using Xunit;

namespace ActorDist.SystemTests.ForeignNodes;

[FullTier]
public sealed class ActorExerciseEditSpec
{
    [Fact]
    public async Task The_verdict_follows_an_edit_of_the_students_file()
    {
        using var copy = new StudentCopy();
        Assert.Equal(1, (await copy.RunAsync("akka-vector-clock", "start/vector-clock")).ExitCode);

        copy.Edit(
            "start/vector-clock/VectorClock.cs",
            "Entries.Values.Sum() >= other.Entries.Values.Sum()",
            "other.Entries.Keys.All(replica => this[replica] >= other[replica])");

        Assert.Equal("held", (await copy.RunAsync("akka-vector-clock", "start/vector-clock")).Verdict);
    }
}
