using ActorDist.Cluster.Backups.Parts;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Tests.Registers;
using ActorDist.Core.Consensus;
using ActorDist.Core.Recipes;
using Xunit;

namespace ActorDist.Cluster.Tests.Backups;

public sealed class RegisterPartSpec
{
    private static readonly RestorePlan Plan = new(BackupOrigin.OtherCluster, default, new());

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(0, 30)]
    [InlineData(30, 0)]
    public async Task A_restored_idempotency_record_gets_the_current_period_of_the_new_cluster(int lostPeriods, int foundPeriods)
    {
        await using var lost = await RegisterNodes.StartAsync(1, Cancellation);
        await using var found = await RegisterNodes.StartAsync(1, Cancellation);
        await PassAsync(lost["n1"], lostPeriods);
        await PassAsync(found["n1"], foundPeriods);
        await lost["n1"].Part<NamedEffects>().ClaimAsync("shop", "order-1", request: default);

        foreach (var entry in await SnapshotSpec.EntriesAsync(lost["n1"]))
            await PartOf(found["n1"]).RestoreAsync(entry, Plan, Cancellation);

        var book = found["n1"].Part<IdempotencyStore>();
        Assert.Equal(foundPeriods, await book.LearnAsync());
        Assert.Equal(foundPeriods, (await book.FindAsync(IdempotentOperations.Identity("shop", "order-1"))).KeyRecord?.Period);

        static async Task PassAsync(RegisterNode node, int periods)
        {
            for (var period = 0; period < periods; period++)
                await node.Part<IdempotencyStore>().AdvanceAsync(period, count: 0);
        }
    }

    [Fact]
    public async Task A_lock_whose_session_is_missing_is_freed()
    {
        await using var nodes = await RegisterNodes.StartAsync(1, Cancellation, settings: null, [.. RecipeMachines.All]);
        var (node, key) = (nodes["n1"], new RegisterKey("lock/deploy"));
        var (live, _) = await node.Recipes.OpenAsync(TimeSpan.FromHours(1), "live");
        foreach (var session in (string[])["lost.1", $"{live}"])
            await node.Consensus.ExecuteAsync(key, new RecipeCommand(RecipeOperation.Acquire) { Session = session }.Encode(), default);
        var (part, states) = (PartOf(node), new RegisterStates(node.Part<ReplicaEngine>(), RegisterNodes.Settings.OperationTimeout));
        var leases = part.LeasesIn(key, await states.ReadAsync(key)).ToList();
        Assert.Equal(2, leases.Count);

        await part.EvictOrphansAsync(leases, Cancellation);

        Assert.Equal((key, $"{live}"), Assert.Single(part.LeasesIn(key, await states.ReadAsync(key))));
    }

    [Fact]
    [FullTier]
    public async Task Freeing_many_locks_does_not_overflow_the_queue_of_their_session_register()
    {
        await using var nodes = await RegisterNodes.StartAsync(
            3, Cancellation, RegisterNodes.Settings with { MaxWaiting = 2 }, [.. RecipeMachines.All]);
        var (node, leases) = (nodes["n1"], Enumerable.Range(1, 200).Select(i => (Key: new RegisterKey($"lock/{i}"), $"lost.{i}")).ToList());
        foreach (var (key, session) in leases)
            await node.Consensus.ExecuteAsync(key, new RecipeCommand(RecipeOperation.Acquire) { Session = session }.Encode(), default);
        var (part, states) = (PartOf(node), new RegisterStates(node.Part<ReplicaEngine>(), RegisterNodes.Settings.OperationTimeout));

        await part.EvictOrphansAsync(leases, Cancellation);

        await Assert.AllAsync(leases, async lease => Assert.Empty(part.LeasesIn(lease.Key, await states.ReadAsync(lease.Key))));
    }

    [Theory]
    [InlineData(7, 1_800_000_000, 1_800_000_000_000_000)]
    [InlineData(7, 60, 7 + (1L << 40))]
    [InlineData(1_800_000_000_000_000, 1_700_000_000, 1_800_000_000_000_000 + (1L << 40))]
    public void Versions_skip_ahead_even_if_the_clock_is_behind(long highest, long unixSeconds, long expected) =>
        Assert.Equal(expected, VersionFloor.Above(highest, DateTimeOffset.FromUnixTimeSeconds(unixSeconds)));

    private static RegisterPart PartOf(RegisterNode node) =>
        new(node.Consensus, node.Part<ReplicaEngine>(), node.Part<EngineOptions>(), node.Part<IdempotencyStore>(), TimeProvider.System);
}
