using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Linearizability;
using ActorDist.Verification.Models.CasRegister;
using Xunit;
using static ActorDist.Verification.Tests.Linearizability.Notation;

namespace ActorDist.Verification.Tests.Linearizability;

/// <summary>A search that exhausts its budget reports unknown, with the reason.</summary>
public sealed class BudgetTests
{
    private static readonly SearchBudget Ample = new(TimeSpan.FromMinutes(5), Steps: long.MaxValue, MemoryBytes: 4L << 30);

    [Fact]
    public void The_step_budget_ends_the_search()
    {
        var result = Judge(Ample with { Steps = 10_000 }, TestContext.Current.CancellationToken);
        Assert.Equal((Verdict.Unknown, UnknownReason.StepBudget), (result.Verdict, result.Reason));
        Assert.InRange(result.Steps, 10_000, 10_100);
        Assert.Equal($"Undecided: the budget of 10000 steps per key was spent on key \"k\" after {result.Steps} steps.", result.Sentence);
    }

    [Fact]
    public void The_memory_budget_ends_the_search()
    {
        var result = Judge(Ample with { MemoryBytes = 1 << 20 }, TestContext.Current.CancellationToken);
        Assert.Equal((Verdict.Unknown, UnknownReason.MemoryBudget), (result.Verdict, result.Reason));
        Assert.StartsWith("Undecided: the memory budget of 1 MiB was spent", result.Sentence, StringComparison.Ordinal);
    }

    [Fact]
    public void An_exhausted_budget_is_the_reason_even_if_values_repeat() => Assert.Equal(
        UnknownReason.StepBudget,
        new RegisterJudge(initial: 0, Ample with { Steps = 100 }).Judge([.. Hard()], TestContext.Current.CancellationToken).Reason);

    [Theory]
    [FullTier]
    [InlineData(Verdict.Held)]
    [InlineData(Verdict.Violated)]
    public void A_long_history_with_repeated_values_needs_linear_memory_and_steps(Verdict expected)
    {
        const int Count = 110_000;
        var random = new Random(1);
        var history = new List<Operation<CasRegisterInput, CasRegisterOutput>>();
        long? value = null;
        for (var index = 0; index < Count; index++)
        {
            var (call, end) = ((10 * index) - random.Next(40), (10 * index) + random.Next(40));
            history.Add(random.Next(2) == 0
                ? Ok(index, call, end, CasRegisterInput.Write((value = random.Next(5)).Value), CasRegisterOutput.Done)
                : Ok(index, call, end, CasRegisterInput.Read(), CasRegisterOutput.Found(value)));
        }

        history.Add(Ok(Count, 11 * Count, 12 * Count, CasRegisterInput.Read(), CasRegisterOutput.Found(expected == Verdict.Held ? value : null)));
        var budget = Ample with { Steps = 100L * Count, MemoryBytes = 200L * Count };
        var judgement = new RegisterJudge(budget: budget).Judge(history, TestContext.Current.CancellationToken);
        Assert.True(judgement.Verdict == expected, judgement.Sentence);
        Assert.Equal(expected == Verdict.Held ? 0 : 30, judgement.Witness.Count);
    }

    [Fact]
    public void The_time_budget_ends_the_search()
    {
        var result = Judge(Ample with { Time = TimeSpan.FromMilliseconds(50) }, TestContext.Current.CancellationToken);
        Assert.Equal((Verdict.Unknown, UnknownReason.TimeBudget), (result.Verdict, result.Reason));
        Assert.InRange(result.Elapsed, TimeSpan.FromMilliseconds(50), TimeSpan.FromSeconds(20));
    }

    [Fact]
    public async Task Cancellation_ends_the_search()
    {
        using var cancellation = new CancellationTokenSource();
        var judging = Task.Run(() => Judge(Ample, cancellation.Token), TestContext.Current.CancellationToken);
        await cancellation.CancelAsync();
        var result = await judging.WaitAsync(TimeSpan.FromSeconds(20), TestContext.Current.CancellationToken);
        Assert.Equal((Verdict.Unknown, UnknownReason.Cancelled), (result.Verdict, result.Reason));
    }

    [Fact]
    public void A_violated_key_takes_precedence_over_an_undecided_one()
    {
        var violated = Ok(0, 1, 2, CasRegisterInput.Read(), CasRegisterOutput.Found(5), "other");
        var budget = Ample with { Steps = 10_000 };
        var judge = new LinearizabilityJudge<long?, CasRegisterInput, CasRegisterOutput>(new CasRegisterModel(), budget);
        Assert.Equal(Verdict.Violated, judge.Judge([.. Hard(), violated], TestContext.Current.CancellationToken).Verdict);
        var light = new PartitionedSearch<long?, CasRegisterInput, CasRegisterOutput>(new CasRegisterModel(), budget);
        Assert.Equal(Verdict.Violated, light.Run([.. Hard(), violated]));
        Assert.Equal(Verdict.Unknown, light.Run([.. Hard()]));
        Assert.Equal(UnknownReason.StepBudget, light.Reason);
    }

    private static LinearizabilityResult<CasRegisterInput, CasRegisterOutput> Judge(
        SearchBudget budget, CancellationToken cancellation) =>
        new LinearizabilityJudge<long?, CasRegisterInput, CasRegisterOutput>(new CasRegisterModel(), budget)
            .Judge([.. Hard()], cancellation);

    /// <summary>Thirty concurrent writes, and then a read of a value that none of them wrote. The search has 2^30 subsets to try.</summary>
    private static IEnumerable<Operation<CasRegisterInput, CasRegisterOutput>> Hard()
    {
        for (var process = 0; process < 30; process++)
            yield return Ok(process, process, 100 + process, CasRegisterInput.Write(process), CasRegisterOutput.Done);
        yield return Ok(99, 200, 201, CasRegisterInput.Read(), CasRegisterOutput.Found(-1));
    }
}
