using ActorDist.Core.Consensus;
using ActorDist.Course.KillMatrix.Replicas;
using ActorDist.NodeVerification.Simulation;
using ActorDist.NodeVerification.Simulation.Plans;
using ActorDist.NodeVerification.Simulation.World;
using Xunit;

namespace ActorDist.Lab.Tests.Simulation;

public sealed class SimulatedRunTests
{
    [Theory]
    [InlineData(1)]
    [InlineData(129)]
    [InlineData(10_353)]
    public void TheSameSeed_GivesTheSameRun(long seed) => Assert.Equal(Trace(seed), Trace(seed));

    [Fact]
    public void OtherSeeds_GiveOtherRuns() => Assert.NotEqual(Trace(1), Trace(2));

    [Fact]
    [FullTier]
    public void Many_seeds_pass_and_exercise_every_kind_of_fault()
    {
        var summary = SeedSweep.Run(1, 1500, () => ReplicaFactory.Correct, _ => { }, TestContext.Current.CancellationToken);
        Assert.Null(summary.Worst);
        Assert.Equal(RunVerdict.Held, summary.Verdict);
        Assert.Equal(1500, summary.Runs);
        Assert.All(Enum.GetValues<ObservedFault>(), fault => Assert.True(summary.Tally[fault] > 0, $"{fault} was never seen"));
        Assert.True(summary.SucceededInFaults > 0 && summary.SucceededAfter > 0);
    }

    [Theory]
    [InlineData(153_300)] // a reply to a read from before a crash was counted for a read after the restart
    [InlineData(1053)] // a replica that was added again brought back garbage-collected registers
    [InlineData(376)] // a copied state was acknowledged without the promise that goes with it
    [InlineData(9629)] // a retry was applied again after garbage collection had dropped its record
    public void Seeds_that_once_found_a_bug_now_pass(long seed) =>
        Assert.Equal(RunVerdict.Held, SimulatedRun.Of(PlanGenerator.Generate(seed), ReplicaFactory.Correct).Verdict);

    [Fact]
    public void ARunInWhichNothingSucceeds_IsUnknown()
    {
        var plan = PlanGenerator.Generate(1) with { Clients = [], Faults = [] };
        var result = SimulatedRun.Of(plan, ReplicaFactory.Correct);
        Assert.Equal(RunVerdict.Unknown, result.Verdict);
        Assert.Contains("no operation succeeded", result.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void AViolation_ShrinksToASmallerRunWithTheSameInvariant()
    {
        var mutant = ReplicaMutants.All.First(mutant => mutant.Name.StartsWith("quorum of one", StringComparison.Ordinal));
        var found = SimulatedRun.Of(PlanGenerator.Generate(1), mutant.Factory());
        Assert.Equal(RunVerdict.Violated, found.Verdict);
        var shrunk = PlanShrinker.Shrink(found, mutant.Factory);
        Assert.Equal(found.Violations[0].Invariant, shrunk.Violations[0].Invariant);
        Assert.True(Operations(shrunk.Plan) < Operations(found.Plan));
        Assert.Equal(shrunk.Violations[0], SimulatedRun.Of(shrunk.Plan, mutant.Factory()).Violations[0]);
    }

    private static int Operations(Plan plan) => plan.Clients.Sum(script => script.Length);

    private static List<string> Trace(long seed)
    {
        List<string> lines = [];
        SimulatedRun.Of(PlanGenerator.Generate(seed), ReplicaFactory.Correct, stopsAtViolation: true, lines.Add);
        return lines;
    }

    [Fact]
    public void AFailedAssertion_IsAViolation()
    {
        var result = SimulatedRun.Of(PlanGenerator.Generate(1), new InflatedPromises());

        Assert.Equal(RunVerdict.Violated, result.Verdict);
        Assert.StartsWith("Broken invariant", result.Violations[0].Detail, StringComparison.Ordinal);
    }

    /// <summary>Each promise reports a state that was accepted with the promised ballot, which no acceptor does.</summary>
    private sealed class InflatedPromises : ReplicaFactory
    {
        public override Envelope OnTheWayIn(Envelope envelope) =>
            envelope.Message is RegisterProtocol.Promise { State.IsEmpty: false } promise
                ? envelope with { Message = promise with { Accepted = promise.Ballot } }
                : envelope;
    }
}
