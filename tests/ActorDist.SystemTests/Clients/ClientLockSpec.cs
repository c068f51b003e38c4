using ActorDist.Client;
using ActorDist.SystemTests.MainJob;
using Xunit;

namespace ActorDist.SystemTests.Clients;

/// <summary>Locks and work queues through the .NET client.</summary>
[FullTier]
[Collection(nameof(ThreeNodes))]
public sealed class ClientLockSpec(ThreeNodes cluster) : ClusterTest(cluster)
{
    private ClientOptions Options => new([.. Cluster.Nodes.Select(node => node.Spec.Http)]);

    [Fact]
    public async Task A_lock_outlives_a_pause_of_the_node_that_renews_it()
    {
        var lease = TimeSpan.FromSeconds(8);
        using var client = new ClusterClient(Options);
        using var rival = new ClusterClient(new ClientOptions(Cluster.Nodes[1].Spec.Http));
        await using var held = await client.Locks.AcquireAsync("paused", lease, Cancellation);
        await Cluster.Nodes[0].PauseAsync(Cancellation);
        using var wait = new CancellationTokenSource(lease * 1.25);
        var rivalError = await Record.ExceptionAsync(() => rival.Locks.AcquireAsync("paused", lease, wait.Token));
        await Cluster.Nodes[0].ResumeAsync(Cancellation);
        Assert.IsType<OperationCanceledException>(rivalError, exactMatch: false);
        Assert.False(held.Lost.IsCancellationRequested);
    }

    [Fact]
    public async Task A_wait_may_last_longer_than_the_request_timeout()
    {
        using var client = new ClusterClient(Options);
        using var hasty = new ClusterClient(Options with { Timeout = TimeSpan.FromSeconds(2), Patience = TimeSpan.FromSeconds(3) });
        await using var held = await client.Locks.AcquireAsync("slow", cancellation: Cancellation);
        using var wait = new CancellationTokenSource(TimeSpan.FromSeconds(5));
        await Task.WhenAll(
            Assert.ThrowsAnyAsync<OperationCanceledException>(() => hasty.Locks.AcquireAsync("slow", cancellation: wait.Token)),
            Assert.ThrowsAnyAsync<OperationCanceledException>(() => hasty.Work.TakeAsync("slow", cancellation: wait.Token)));
    }

    [Theory]
    [InlineData("orders/17")]
    [InlineData("orders%2F17")]
    [InlineData("/50% of Köln?#/")]
    public async Task A_name_means_the_same_over_http_and_pbm(string name)
    {
        using var client = new ClusterClient(Options);
        await using var held = await client.Locks.AcquireAsync(name, cancellation: Cancellation);
        Assert.Equal(name, (await Cluster.PbmAsync(Cluster.Nodes[1], "names", "list", "-k", "lock", "-b", name)).Trim());
        await client.Work.PutAsync(name, "job", cancellation: Cancellation);
        await using var job = await client.Work.TakeAsync(name, cancellation: Cancellation);
        Assert.True(await job.DoneAsync(Cancellation));
    }

    /// <summary>The model is the number of holders and the last token. The lease outlasts the test, so a leaked grant blocks it.</summary>
    [Theory]
    [InlineData(1, 1)]
    [InlineData(2, 2)]
    public async Task Random_calls_match_the_model(int seed, int permits)
    {
        using var client = new ClusterClient(Options);
        var (name, lease) = ($"model-{seed}", TimeSpan.FromMinutes(5));
        var (holders, lastToken) = (0, 0L);
        await Task.WhenAll(Enumerable.Range(0, 6).Select(async worker =>
        {
            var random = new Random(seed * 100 + worker);
            for (var step = 0; step < 12; step++)
                await UseAsync(random.Next(2) == 0 ? TimeSpan.FromMilliseconds(random.Next(80)) : null, disposals: random.Next(1, 4));
        }));
        var last = await Task.WhenAll(Enumerable.Range(0, permits).Select(_ => AcquireAsync(giveUpAfter: null)));
        await Task.WhenAll(last.Select(held => held!.DisposeAsync().AsTask()));

        async Task UseAsync(TimeSpan? giveUpAfter, int disposals)
        {
            if (await AcquireAsync(giveUpAfter) is not { } held)
                return;
            Assert.InRange(Interlocked.Increment(ref holders), 1, permits);
            Assert.True(permits > 1 || Interlocked.Exchange(ref lastToken, held.Token) < held.Token, "the token did not rise");
            await client.Registers.GetAsync(name, Cancellation);
            Assert.False(held.Lost.IsCancellationRequested);
            Interlocked.Decrement(ref holders);
            await Task.WhenAll(Enumerable.Range(0, disposals).Select(_ => Task.Run(() => held.DisposeAsync().AsTask(), Cancellation)));
        }

        async Task<HeldLock?> AcquireAsync(TimeSpan? giveUpAfter)
        {
            using var wait = new CancellationTokenSource(giveUpAfter ?? RealCluster.Deadline);
            try
            {
                return await (permits == 1
                    ? client.Locks.AcquireAsync(name, lease, wait.Token)
                    : client.Locks.AcquirePermitAsync(name, permits, lease, wait.Token));
            }
            catch (OperationCanceledException) when (giveUpAfter is not null)
            {
                return null;
            }
        }
    }
}
