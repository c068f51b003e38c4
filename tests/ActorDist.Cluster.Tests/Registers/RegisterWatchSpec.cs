using System.Diagnostics;
using ActorDist.Cluster.Registers.Watching;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;
using Akka.Actor;
using Xunit;

namespace ActorDist.Cluster.Tests.Registers;

/// <summary>How the watchers of a register are notified of its changes.</summary>
public sealed class RegisterWatchSpec
{
    private static readonly RegisterKey Key = new("register/hits");
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Every_node_is_notified_of_a_change_sooner_than_by_polling()
    {
        const int Changes = 40;
        await using var nodes = await RegisterNodes.StartAsync(3, Cancel);
        var began = Stopwatch.GetTimestamp();
        for (var version = 0; version < Changes; version++)
        {
            var told = Task.WhenAll(nodes.Running.Select(node => NextAsync(node, version, _ => true)));
            await nodes["n1"].Registers.IncrementAsync("hits");
            Assert.All(await told, state => Assert.Equal(version + 1, state?.Version));
        }

        // Without notifications, a watcher would poll once a second.
        Assert.InRange(Stopwatch.GetElapsedTime(began).TotalSeconds, 0, Changes / 2);
    }

    [Fact]
    public async Task A_watcher_wakes_on_its_own_condition_even_if_another_watchers_condition_throws()
    {
        await using var nodes = await RegisterNodes.StartAsync(1, Cancel);
        var third = NextAsync(nodes["n1"], 0, state => state.Version == 3);
        var faulty = NextAsync(nodes["n1"], 0, _ => throw new FormatException("not a lock"));
        await nodes["n1"].Registers.IncrementAsync("hits");
        await Assert.ThrowsAsync<FormatException>(() => faulty);
        await nodes["n1"].Registers.IncrementAsync("hits");
        await nodes["n1"].Registers.IncrementAsync("hits");
        Assert.Equal(3, (await third)?.Version);
    }

    [Fact]
    public async Task A_full_subscription_table_still_serves_its_keys_and_others_poll()
    {
        await using var nodes = await RegisterNodes.StartAsync(2, Cancel);
        RegisterKey[] keys = [.. Enumerable.Range(0, 10_000).Select(number => new RegisterKey($"register/{number}"))];
        var keepers = nodes.Running.Select(node => node.Part<ActorSystem>().ActorSelection($"/user/{WatchKeeper.Name}")).ToList();
        keepers.ForEach(keeper => keeper.Tell(new WatchProtocol.Subscribe(keys), ActorRefs.NoSender));

        var told = Task.WhenAny(keepers.Select(keeper => keeper.Ask<WatchProtocol.Changed>(new WatchProtocol.Subscribe([Key, keys[0]]), Patience, Cancel)));
        await Eventually.HoldsAsync(async () => (await nodes["n1"].Registers.IncrementAsync("0")).IsOk && told.IsCompleted);
        Assert.Equal(keys[0], (await await told).Key);

        var polled = Task.WhenAll(nodes.Running.Select(node => NextAsync(node, 0, _ => true)));
        await nodes["n1"].Registers.IncrementAsync("hits");
        Assert.All(await polled, state => Assert.Equal(1, state?.Version));
    }

    [Fact]
    public async Task An_older_node_that_subscribes_without_a_replica_id_is_notified_by_an_actor_message()
    {
        await using var nodes = await RegisterNodes.StartAsync(1, Cancel);
        var told = nodes["n1"].Part<ActorSystem>().ActorSelection($"/user/{WatchKeeper.Name}").Ask<WatchProtocol.Changed>(
            WatchWire.Decode(WatchWire.Encode(new WatchProtocol.Subscribe([Key]))), Patience, Cancel);
        await Eventually.HoldsAsync(async () => (await nodes["n1"].Registers.IncrementAsync("hits")).IsOk && told.IsCompleted, "it is told");
        Assert.Equal(Key, (await told).Key);
    }

    private static Task<Snapshot?> NextAsync(RegisterNode node, long after, Func<Snapshot, bool> matters) =>
        node.Part<IRegisterWatch>().NextAsync(Key, after, RegisterCommand.Get(), matters, Patience, Cancel);
}
