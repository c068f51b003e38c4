using ActorDist.Cluster.Backups.Parts;
using ActorDist.Cluster.Quorum;
using ActorDist.Cluster.Quorum.Actors;
using ActorDist.Cluster.Tests.Quorum;
using ActorDist.Cluster.Tests.Registers;
using ActorDist.Core.Clocks;
using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;
using ActorDist.Core.Quorum.Objects;
using Akka.Actor;
using Microsoft.Extensions.DependencyInjection;
using Xunit;
using static ActorDist.Cluster.Quorum.Actors.QuorumMessages;

namespace ActorDist.Cluster.Tests.Backups;

/// <summary>A backup reads every quorum object. Each object here has one copy, and each replica has more than a page of them.</summary>
[FullTier]
public sealed class ObjectScanSpec
{
    private static readonly QuorumSettings Settings = QuorumNodes.Settings with { Buckets = new BucketSet(new BucketOptions { N = 1 }, []) };
    private static readonly string[] Keys = [.. Enumerable.Range(1000, 2000).Select(i => $"test/{i}")];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task It_reads_all_objects_before_the_quorum_actors_of_a_restarted_node_know_the_ring()
    {
        await using var nodes = await RegisterNodes.StartWithQuorumAsync(1, Settings, Cancel);
        await StoreAsync(nodes["n1"]);
        using var withoutRing = ActivatorUtilities.CreateInstance<QuorumActors>(nodes["n1"].Part<IServiceProvider>());

        Assert.Equal<string[]>(Keys, await ScanAsync(PartOf(nodes["n1"], withoutRing), () => Task.CompletedTask));
    }

    [Fact]
    public async Task It_reads_all_objects_while_hints_are_handed_off()
    {
        await using var nodes = await RegisterNodes.StartWithQuorumAsync(2, Settings, Cancel);
        var (actors, part) = (nodes["n1"].Part<QuorumActors>(), PartOf(nodes["n1"]));
        var ring = new RingChanged(nodes["n1"].Replicas.View.Cluster, actors.Placement, []);
        actors.Replica.Tell(ring with { Unreachable = [nodes["n2"].Part<QuorumActors>().Self.Id] });
        await StoreAsync(nodes["n1"]);

        Assert.Equal<string[]>(Keys, await ScanAsync(part, () =>
        {
            actors.Replica.Tell(ring);
            return part.SettleAsync(0, Cancel);
        }));
    }

    [Fact]
    public async Task It_reads_all_objects_while_objects_move_to_a_new_replica()
    {
        await using var nodes = await RegisterNodes.StartWithQuorumAsync(1, Settings, Cancel);
        var (first, second) = (nodes["n1"], await nodes.StartAsync("n2", Cancel));
        await Eventually.HoldsAsync(() => first.Knows("n2") && second.Knows("n1") && second.Replicas.View.WaitingFor is null);
        await StoreAsync(first);

        Assert.Equal<string[]>(Keys, await ScanAsync(PartOf(first), async () =>
        {
            await first.Replicas.ChangeAsync(new(["n2"], []), progress: null, Cancel);
            await Eventually.HoldsAsync(async () =>
                (await first.Part<QuorumActors>().AskAsync<Records>(new ScanRecords(HintFor: null, After: null, Keys.Length, 1 << 20))).Page.Count < 1500);
        }));
    }

    [Fact]
    public async Task It_names_a_replica_that_it_could_not_read()
    {
        await using var nodes = await RegisterNodes.StartWithQuorumAsync(2, Settings, Cancel);
        var (part, skipped) = (PartOf(nodes["n1"]), new List<string>());
        await nodes.StopAsync("n2");
        await Eventually.HoldsAsync(() => part.Missing.Count > 0);

        Assert.Null(await part.FindAsync(new QuorumKey(Keys[0]), skipped.Add, Cancel));

        Assert.Equal("n2", Assert.Single(skipped));
    }

    private static ObjectPart PartOf(RegisterNode node, params object[] parts) =>
        ActivatorUtilities.CreateInstance<ObjectPart>(node.Part<IServiceProvider>(), [Settings.Buckets, TimeProvider.System, .. parts]);

    private static async Task StoreAsync(RegisterNode node)
    {
        var value = VersionedObject.Write(
            BucketMode.Siblings, held: null, CausalContext.None, new Content("x"u8.ToArray(), IsDeleted: false), new Origin(new ReplicaId(0, 9), 1), default);
        await Task.WhenAll(Keys.Select(key => node.Part<QuorumActors>().AskAsync<Restored>(new RestoreObject(new QuorumKey(key), value))));
    }

    private static async Task<string[]> ScanAsync(ObjectPart part, Func<Task> afterFirstObject)
    {
        List<string> keys = [];
        await foreach (var entry in part.ReadAsync(Cancel))
        {
            keys.Add(entry.Object.Key);
            if (keys.Count == 1)
                await afterFirstObject();
        }

        return [.. keys.Order(StringComparer.Ordinal)];
    }
}
