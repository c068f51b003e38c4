using ActorDist.Cluster.Backups;
using ActorDist.Cluster.Hosting;
using ActorDist.Cluster.Recipes;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Tests.Hosting;
using ActorDist.Cluster.Transactions;
using ActorDist.Core.Consensus;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace ActorDist.Cluster.Tests.Backups;

public sealed class EmbeddedBackupSpec
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task An_embedded_cluster_serves_nothing_until_its_backup_is_restored()
    {
        await using var lostApplications = new Applications();
        await using var newApplications = new Applications();

        var hosts = await Task.WhenAll(
            lostApplications.StartAsync(0, replicas: 2),
            lostApplications.StartAsync(1, replicas: 2),
            newApplications.StartAsync(0, replicas: 1, "actordist.registers.await-restore = on"));
        await Task.WhenAll(hosts.Select(host => host.WaitForActorDistAsync(Cancellation))).WaitAsync(Eventually.Patience, Cancellation);
        var (lost, restored) = (hosts[0].Services, hosts[2].Services);
        await lost.GetRequiredService<IRegisters>().IncrementAsync("sold", 5, "order");
        using var file = new MemoryStream();
        Assert.True((await lost.GetRequiredService<IBackups>().SaveAsync(file, progress: null, Cancellation)).IsSnapshot);
        var lostToken = await TokenAsync(lost);

        var (registers, backups) = (restored.GetRequiredService<IRegisters>(), restored.GetRequiredService<IBackups>());
        var transaction = new TransactionRequest([], [new(TransactionOperationKind.Put, "sold"), new(TransactionOperationKind.Put, "other")], []);
        Assert.Equal(OutcomeKind.Failed, (await restored.GetRequiredService<ITransactions>().ExecuteAsync(transaction)).Outcome);
        Assert.Contains("waiting for a restore", (await registers.GetAsync("sold")).Error, StringComparison.Ordinal);
        await Assert.ThrowsAsync<RecipeException>(() => TokenAsync(restored));
        var refused = await Assert.ThrowsAsync<BackupException>(
            async () => await backups.RestoreAsync(await BackupOfObjectAsync(), progress: null, Cancellation));
        Assert.Contains("no store for 'quorum/cart/alice'", refused.Message, StringComparison.Ordinal);

        file.Position = 0;
        await backups.RestoreAsync(file, progress: null, Cancellation);
        Assert.Equal(6, (await registers.IncrementAsync("sold")).Number);
        Assert.Equal(5, (await registers.IncrementAsync("sold", 5, "order")).Number);
        Assert.InRange(await TokenAsync(restored), lostToken + 1, long.MaxValue);
    }

    private static async Task<long> TokenAsync(IServiceProvider services)
    {
        await using var session = await services.GetRequiredService<IRecipes>().StartAsync(TimeSpan.FromMinutes(1), "test");
        return (await session.LockAsync("stock", Eventually.Patience, Cancellation))!.Token;
    }

    private static async Task<Stream> BackupOfObjectAsync()
    {
        var file = new MemoryStream();
        await using (var writer = new BackupWriter(file, "other", DateTimeOffset.UnixEpoch, [], progress: null))
        {
            writer.Add(new() { Object = new() { Key = "cart/alice" } });
            writer.End(new());
        }

        file.Position = 0;
        return file;
    }
}
