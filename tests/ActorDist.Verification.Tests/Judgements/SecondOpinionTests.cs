using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Linearizability;
using ActorDist.Verification.Models.CasRegister;
using ActorDist.Verification.Verdicts;
using Xunit;

namespace ActorDist.Verification.Tests.Judgements;

public sealed class SecondOpinionTests
{
    /// <summary>The example of the package's README and of <see cref="RegisterJudge"/>.</summary>
    [Fact]
    public void A_read_that_misses_a_write_is_a_violation_that_lists_both_operations()
    {
        var recorder = new HistoryRecorder<CasRegisterInput, CasRegisterOutput>(processes: 2);
        var write = recorder.Invoke(process: 0, key: "x", CasRegisterInput.Write(1), time: 10);
        recorder.Ok(write, CasRegisterOutput.Done, time: 20);
        var read = recorder.Invoke(process: 1, key: "x", CasRegisterInput.Read(), time: 30);
        recorder.Ok(read, CasRegisterOutput.Found(null), time: 40);
        List<Operation<CasRegisterInput, CasRegisterOutput>> history = [];
        recorder.CopyTo(history);
        var judgement = new RegisterJudge().Judge(history, TestContext.Current.CancellationToken);
        Assert.Equal(Verdict.Violated, judgement.Verdict);
        Assert.Equal(2, judgement.Witness.Count);
    }

    private static readonly HistorySize Size = new(3, 1);
    private static readonly Judgement Held = Judgement.Held("linearizable", "No violation.", Size);
    private static readonly Judgement Violated =
        Judgement.Violated("linearizable", "stale-read", "Process 1 read 0.", [new WitnessOperation(1, 2, 3, "read returned 0")], Size);

    private static readonly Judgement Unknown = Judgement.Undecided("linearizable", UnknownReason.StepBudget, "Undecided.", Size);

    [Fact]
    public void A_disagreement_is_an_error_that_names_both()
    {
        foreach (var (first, second) in new[] { (Held, Violated), (Violated, Held) })
        {
            var joint = SecondOpinion.Combine(first, "the search", second, "the zones");
            Assert.Equal((Verdict.Unknown, UnknownReason.JudgesDisagree), (joint.Verdict, joint.Reason));
            Assert.Contains("the search reports", joint.Sentence, StringComparison.Ordinal);
            Assert.Contains("the zones reports", joint.Sentence, StringComparison.Ordinal);
            Assert.Contains("Process 1 read 0.", joint.Sentence, StringComparison.Ordinal);
            Assert.Single(joint.Witness);
        }
    }

    [Fact]
    public void If_one_checker_is_undecided_the_verdict_of_the_other_counts()
    {
        Assert.Same(Violated, SecondOpinion.Combine(Unknown, "a", Violated, "b"));
        Assert.Same(Held, SecondOpinion.Combine(Held, "a", Unknown, "b"));
        Assert.Same(Unknown, SecondOpinion.Combine(Unknown, "a", Unknown, "b"));
    }

    [Fact]
    public void Verdicts_on_different_properties_cannot_be_combined() => Assert.Throws<ArgumentException>(
        () => SecondOpinion.Combine(Held, "a", Judgement.Held("causal", "", Size), "b"));
}
