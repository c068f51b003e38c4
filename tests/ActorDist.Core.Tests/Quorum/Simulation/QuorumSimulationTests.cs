using ActorDist.Core.Quorum;
using Xunit;

namespace ActorDist.Core.Tests.Quorum.Simulation;

/// <summary>
/// With strict quorums and r + w above n, every acknowledged write is present or was replaced by a causally later one. No two writes share
/// a dot, and all primaries converge. The same checks must catch each deliberately broken variant.
/// </summary>
public sealed class QuorumSimulationTests(ITestOutputHelper output)
{
    private const int Seeds = 300;

    private static readonly Variation[] Mutants =
    [
        new("quorums of one") { Quorum = 1 },
        new("answers before the disk has it") { SkipsSync = true },
        new("used epochs are forgotten") { ForgetsEpochs = true },
        new("last write wins") { Mode = BucketMode.LastWriteWins },
        new("sloppy quorums") { Sloppy = true },
        new("a blind put overwrites") { ReplacesWhatIsHeld = true },
        new("a replica lies") { Lies = true },
        new("old replicas go before the others have all") { Moves = true, LeavesAtOnce = true },
        new("some nodes know only the old replicas and some only the new") { Moves = true, SkipsTheJointRing = true },
    ];

    public static TheoryData<string> MutantNames => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [InlineData(BucketMode.Siblings)]
    [InlineData(BucketMode.PlainVectorClock)]
    public void Many_seeds_pass_and_exercise_every_kind_of_fault(BucketMode mode)
    {
        var (puts, gets, kills, lost) = (0, 0, 0, 0);
        for (var seed = 1; seed <= Seeds; seed++)
        {
            var world = QuorumWorld.Run(seed, Variation.Correct with { Mode = mode });
            Assert.True(world.Monitor.Violations.Count == 0, $"seed {seed}: {string.Join("; ", world.Monitor.Violations)}");
            puts += world.Monitor.Puts;
            gets += world.Monitor.Gets;
            kills += world.Kills;
            lost += world.Lost;
        }

        output.WriteLine($"{Seeds} seeds: {puts} puts acknowledged, {gets} gets judged, {kills} kills, {lost} keys lost by a disk");
        Assert.True(puts > 10 * Seeds && gets > 10 * Seeds && kills > Seeds && lost > 0);
    }

    [Fact]
    [FullTier]
    public void ReplicasThatChange_LoseNothing()
    {
        var (puts, gets, moves) = (0, 0, 0);
        for (var seed = 1; seed <= Seeds; seed++)
        {
            var world = QuorumWorld.Run(seed, new Variation("moves") { Moves = true });
            Assert.True(world.Monitor.Violations.Count == 0, $"seed {seed}: {string.Join("; ", world.Monitor.Violations)}");
            (puts, gets, moves) = (puts + world.Monitor.Puts, gets + world.Monitor.Gets, moves + world.Moves);
        }

        output.WriteLine($"{Seeds} seeds: {moves} changes of the replicas, {puts} puts acknowledged, {gets} gets judged");
        Assert.True(moves > Seeds && puts > 10 * Seeds && gets > 10 * Seeds);
    }

    [Fact]
    public void Sloppy_quorums_return_every_write_after_all_faults_have_healed()
    {
        var (puts, gets) = (0, 0);
        for (var seed = 1; seed <= Seeds; seed++)
        {
            var world = QuorumWorld.Run(seed, new Variation("sloppy") { Sloppy = true, JudgedFrom = QuorumWorld.LastGetsAt });
            Assert.True(world.Monitor.Violations.Count == 0, $"seed {seed}: {string.Join("; ", world.Monitor.Violations)}");
            puts += world.Monitor.Puts;
            gets += world.Monitor.Gets;
        }

        Assert.True(puts > 10 * Seeds && gets == 2 * Seeds);
    }

    [Fact]
    public void TheSameSeed_GivesTheSameRun()
    {
        var (first, second) = (QuorumWorld.Run(7, Variation.Correct), QuorumWorld.Run(7, Variation.Correct));
        Assert.Equal((first.Monitor.Puts, first.Monitor.Gets, first.Kills), (second.Monitor.Puts, second.Monitor.Gets, second.Kills));
    }

    [Theory]
    [MemberData(nameof(MutantNames))]
    public void EveryMutant_IsCaught(string name)
    {
        var mutant = Mutants.Single(each => string.Equals(each.Name, name, StringComparison.Ordinal));
        for (var seed = 1; seed <= Seeds; seed++)
        {
            if (QuorumWorld.Run(seed, mutant).Monitor.Violations is not [var first, ..])
                continue;
            output.WriteLine($"seed {seed}: {first}");
            return;
        }

        Assert.Fail($"{name} passed {Seeds} seeds");
    }
}
