using ActorDist.Course.KillMatrix.Replicas;
using ActorDist.NodeVerification.Simulation.World;
using Xunit;

namespace ActorDist.Lab.Tests.KillMatrix;

public sealed class ReplicaMutantsSpec(ITestOutputHelper output)
{
    public static TheoryData<string> Names => [.. ReplicaMutants.All.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    [FullTier]
    public void EveryMutant_IsCaught(string name)
    {
        var mutant = ReplicaMutants.All.Single(each => string.Equals(each.Name, name, StringComparison.Ordinal));
        var row = ReplicaMutantResult.Hunt(mutant, TestContext.Current.CancellationToken);
        foreach (var caught in row.CaughtBy)
            output.WriteLine($"{caught.Invariant} {caught.Name}, seed {caught.Seed}: {caught.Detail}");
        Assert.NotEmpty(row.CaughtBy);
    }

    [Fact]
    public void A_correct_replica_is_not_reported()
    {
        var nothing = new BrokenReplica("nothing", () => ReplicaFactory.Correct);
        var row = ReplicaMutantResult.Hunt(nothing, batches: 1, TestContext.Current.CancellationToken);
        Assert.Empty(row.CaughtBy);
    }

    [Fact]
    public void TheMatrix_HasEveryVariantThatWasAskedFor() => Assert.Superset(
        new HashSet<string>(StringComparer.Ordinal)
        {
            "quorum of one", "membership-sized quorum", "no fsync", "ballot reuse after restart", "read without write-back",
            "lost operation IDs", "collection without floor",
        },
        ReplicaMutants.All.Select(mutant => mutant.Name).ToHashSet(StringComparer.Ordinal));
}
