using ActorDist.Verification.Judgements;
using ActorDist.Verification.Transactions;
using Xunit;

namespace ActorDist.Verification.Tests.Transactions;

/// <summary>
/// At every isolation level, the checker must accept exactly the small histories that the level's formal definition allows.
/// </summary>
public sealed class DefinitionAgreementTests(ITestOutputHelper output)
{
    /// <summary>All levels.</summary>
    public static TheoryData<string> Models => [.. IsolationLevels.All];

    [Theory]
    [MemberData(nameof(Models))]
    [FullTier]
    public void The_checker_agrees_with_the_formal_definition(string model)
    {
        const int Histories = 1_500;
        var judge = new ListAppendJudge(model);
        var violated = 0;
        for (var seed = 0; seed < Histories; seed++)
        {
            var history = RandomHistories.Of(seed, isReadAtEnd: seed % 2 == 0);
            var isAllowed = Definitions.Allow(model, history);
            var judgement = judge.Judge(history).Judgement;
            Assert.True(
                judgement.Verdict == Verdict.Violated != isAllowed,
                $"Seed {seed}, allowed: {isAllowed}. {judgement.Sentence}\n{string.Join('\n', history)}");
            violated += isAllowed ? 0 : 1;
        }

        output.WriteLine($"{violated} of {Histories} violated");
        Assert.InRange(violated, 1, Histories / 2);
    }
}
