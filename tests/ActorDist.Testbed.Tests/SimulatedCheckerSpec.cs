using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Linearizability;
using ActorDist.Verification.Models;
using Xunit;

namespace ActorDist.Testbed.Tests;

/// <summary>Checkers in a simulation, where computing takes no virtual time.</summary>
[FullTier]
public sealed class SimulatedCheckerSpec
{
    [SimulatedFact]
    public void A_hopeless_search_ends_with_its_time_budget()
    {
        var history = Enumerable.Range(0, 30).Select(i => new Operation<int, int>("key", i, i, 0, 1, 2, OperationOutcome.Ok)).ToList();
        var budget = SearchBudget.Default with { Time = TimeSpan.FromMilliseconds(20), Steps = 3_000_000 };

        var result = new LinearizabilityJudge<long, int, int>(new Orders(), budget).Judge(history);

        Assert.Equal((Verdict.Unknown, UnknownReason.TimeBudget), (result.Verdict, result.Reason));
    }

    /// <summary>Each order leads to its own state, and none allows operation 0.</summary>
    private sealed class Orders : ISequentialModel<long, int, int>
    {
        public long Initial => 0;

        public bool Step(in long state, in Operation<int, int> operation, out long next)
        {
            next = unchecked((state * 31) + operation.Input);
            return operation.Input != 0;
        }

        public bool IsObservation(in Operation<int, int> operation) => false;

        public string DescribeState(in long state) => $"{state}";

        public string DescribeOperation(in Operation<int, int> operation) => $"{operation.Input}";
    }
}
