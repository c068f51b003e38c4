using ActorDist.Cluster.Backups;
using ActorDist.Cluster.Backups.Parts;
using ActorDist.Cluster.Quorum.Actors;
using ActorDist.Cluster.Tests.Quorum;
using ActorDist.Cluster.Tests.Registers;
using ActorDist.Core.Clocks;
using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;
using ActorDist.Core.Quorum.Objects;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace ActorDist.Cluster.Tests.Backups;

[FullTier]
public sealed class ObjectPartSpec
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(BucketMode.Siblings, 5)]
    [InlineData(BucketMode.Siblings, 17)]
    [InlineData(BucketMode.LastWriteWins, 0)]
    public async Task An_object_of_any_size_and_mode_is_restored_replicated_and_backed_up(BucketMode mode, int mebibytes)
    {
        await using var nodes = await RegisterNodes.StartWithQuorumAsync(2, QuorumNodes.Settings, Cancel);
        var part = ActivatorUtilities.CreateInstance<ObjectPart>(
            nodes["n1"].Part<IServiceProvider>(), QuorumNodes.Settings.Buckets, TimeProvider.System);
        var (key, bytes) = (new QuorumKey("test/stored"), new byte[(mebibytes << 20) + 1]);
        new Random(1).NextBytes(bytes);
        var entry = ObjectPart.EntryOf(key, VersionedObject.Write(
            mode, held: null, CausalContext.None, new Content(bytes, IsDeleted: false), new Origin(new ReplicaId(0, 9), 1), default));
        for (var i = 0; i < 10; i++)
            Assert.Equal(OutcomeKind.Done, (await nodes["n1"].Quorum.PutAsync(new QuorumKey($"test/{i}"), "x"u8.ToArray())).Kind);

        await part.RestoreAsync(entry, new RestorePlan(BackupOrigin.OtherCluster, DateTimeOffset.UnixEpoch, new()), Cancel);
        await Eventually.HoldsAsync(async () =>
            (await nodes["n2"].Part<QuorumActors>().AskAsync<QuorumMessages.Records>(new QuorumMessages.LoadRecord(HintFor: null, key))).Page.Count > 0);

        using var file = new MemoryStream();
        await using (var writer = new BackupWriter(file, "test", DateTimeOffset.UnixEpoch, [], progress: null))
        {
            await foreach (var read in part.ReadAsync(Cancel))
                writer.Add(read);
            Assert.Equal(11, writer.End(new()).Objects);
        }

        file.Position = 0;
        var saved = await BackupFile.ReadAsync(file, Cancel).Where(one => one.Object is not null).ToListAsync(Cancel);
        Assert.Equal(1, saved.Count(entry.Equals));
        part.CheckModes(saved.Select(ObjectPart.ModeOf).ToHashSet());
    }
}
