using Xunit;

namespace ActorDist.SystemTests.AppTests;

[FullTier]
public sealed class ActorExerciseEditSpec
{
    [Fact]
    public async Task The_verdict_follows_an_edit_of_the_students_file()
    {
        using var copy = new ExampleCopy("plain-akka");
        (await copy.SimulateAsync("start/vector-clock")).AssertViolated("is lost");

        copy.Edit(
            "start/vector-clock/VectorClock.cs",
            "Entries.Values.Sum() >= other.Entries.Values.Sum()",
            "other.Entries.Keys.All(replica => this[replica] >= other[replica])");

        (await copy.SimulateAsync("start/vector-clock")).AssertHeld();
    }
}
