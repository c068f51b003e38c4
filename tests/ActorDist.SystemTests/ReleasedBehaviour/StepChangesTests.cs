using ActorDist.Testing.Release;
using Xunit;

namespace ActorDist.SystemTests.ReleasedBehaviour;

public sealed class StepChangesTests
{
    [Fact]
    public void A_new_answer_applies_to_one_occurrence_of_a_step()
    {
        var steps = Apply("""POST /a #2 => json {"status":428}""");

        Assert.Equal([200, 428], steps.Select(step => (int)step.Answers[Step.Json]["status"]!));
    }

    [Fact]
    public void A_replaced_step_must_give_the_released_answer()
    {
        var steps = Apply("POST /a => run POST /a | Idempotency-Key: 1");

        Assert.Equal(["POST /a | Idempotency-Key: 1", "POST /a"], steps.Select(step => step.Line), StringComparer.Ordinal);
        Assert.Equal(200, (int)steps[0].Answers[Step.Json]["status"]!);
    }

    [Theory]
    [InlineData("POST /b => run POST /c")]
    [InlineData("POST /a #3 => run POST /c")]
    [InlineData("POST /a => anything goes")]
    public void A_change_without_a_step_or_an_effect_is_rejected(string change) => Assert.Throws<InvalidDataException>(() => Apply(change));

    /// <summary>The replay takes minutes, so this finds a mistyped line in the default tier.</summary>
    [Theory]
    [InlineData("one-node.txt")]
    [InlineData("four-nodes.txt")]
    public void The_intended_changes_apply_to_their_script(string name)
    {
        var released = Step.Read(Path.Combine(Script.Root, "tests/ActorDist.SystemTests/ReleasedBehaviour", name));

        var steps = StepChanges.Apply(released, IntendedChanges.OfCheckout.Of(name));

        Assert.Equal(released.Select(step => step.Name), steps.Select(step => step.Name), StringComparer.Ordinal);
    }

    private static IReadOnlyList<Step> Apply(string change)
    {
        using var folder = new TemporaryDirectory();
        var script = Path.Combine(folder.Path, "script.txt");
        File.WriteAllLines(script, ["POST /a", """  json {"status":200}""", "POST /a", """  json {"status":200}"""]);
        return StepChanges.Apply(Step.Read(script), [change]);
    }
}
