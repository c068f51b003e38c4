using ActorDist.Verification.Judgements;
using ActorDist.Verification.Linearizability;
using ActorDist.Verification.Models.CasRegister;
using Xunit;
using static ActorDist.Verification.Tests.Linearizability.Notation;
using Operation = ActorDist.Verification.Histories.Operation<
    ActorDist.Verification.Models.CasRegister.CasRegisterInput,
    ActorDist.Verification.Models.CasRegister.CasRegisterOutput>;

namespace ActorDist.Verification.Tests.Linearizability;

public sealed class AllHistoriesTests(ITestOutputHelper output)
{
    /// <summary>The most basic operations come first, because longer histories use only a prefix of this list.</summary>
    private static readonly Operation[] Kinds =
    [
        Done(CasRegisterInput.Write(1), CasRegisterOutput.Done),
        Done(CasRegisterInput.Write(2), CasRegisterOutput.Done),
        Done(CasRegisterInput.Read(), CasRegisterOutput.Found(1)),
        Done(CasRegisterInput.Read(), CasRegisterOutput.Found(2)),
        Done(CasRegisterInput.Cas(1, 2), CasRegisterOutput.Done),
        Unknown<CasRegisterInput, CasRegisterOutput>(0, 0, CasRegisterInput.Write(1)),
        Done(CasRegisterInput.Read(), CasRegisterOutput.Found(null)),
        Done(CasRegisterInput.Cas(1, 2), CasRegisterOutput.Mismatch),
        Unknown<CasRegisterInput, CasRegisterOutput>(0, 0, CasRegisterInput.Cas(2, 1)),
    ];

    /// <summary>The counts must equal the Fishburn numbers.</summary>
    [Fact]
    public void Each_interval_order_is_generated_exactly_once() =>
        Assert.Equal([1, 2, 5, 15, 53, 217], Enumerable.Range(1, 6).Select(operations => AllHistories.Orders(operations).Count()));

    [Theory]
    [InlineData(1, 9, 9)]
    [InlineData(2, 9, 126)]
    [InlineData(3, 9, 2_433)]
    [InlineData(4, 9, 60_165)]
    [InlineData(5, 6, 247_224)]
    [InlineData(6, 4, 544_848)]
    [FullTier]
    public void The_checker_and_brute_force_agree_on_every_history(int operations, int kinds, int histories)
    {
        var model = new CasRegisterModel();
        var verdicts = new int[3];
        Parallel.ForEach(
            AllHistories.Orders(operations),
            () => new PartitionedSearch<long?, CasRegisterInput, CasRegisterOutput>(model, SearchBudget.Default),
            (order, _, judge) =>
            {
                foreach (var history in AllHistories.Of(order, Kinds[..kinds]))
                {
                    var expected = BruteForce.CanExplain(model, history) ? Verdict.Held : Verdict.Violated;
                    Interlocked.Increment(ref verdicts[(int)expected]);
                    if (judge.Run(history) != expected)
                        Assert.Fail($"{expected} by definition:\n{string.Join('\n', history)}");
                }

                return judge;
            },
            _ => { });
        output.WriteLine($"{verdicts[(int)Verdict.Held]} held, {verdicts[(int)Verdict.Violated]} violated");
        Assert.Equal(histories, verdicts.Sum());
        Assert.All([Verdict.Held, Verdict.Violated], verdict => Assert.True(verdicts[(int)verdict] > 0));
    }

    private static Operation Done(CasRegisterInput input, CasRegisterOutput reply) => Ok(0, 0, 0, input, reply);
}
