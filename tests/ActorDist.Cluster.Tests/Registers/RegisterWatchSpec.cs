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
        foreach (var node in nodes.Running)
        {
            var keeper = node.Part<ActorSystem>().ActorSelection($"/user/{WatchKeeper.Name}");
            keeper.Tell(new WatchProtocol.Subscribe(keys, new ReplicaId(0, 1)));
            keeper.Tell(new WatchProtocol.Subscribe([Key, keys[0]], new ReplicaId(0, 2)));
            await keeper.ResolveOne(Patience, Cancel);

            List<string> sent = [];
            foreach (var key in (RegisterKey[])[Key, keys[0]])
                node.Part<ChosenFeed>().Publish(key, RegisterState.Absent(0), (_, changed) => sent.Add(changed.Key));
            Assert.Equal([keys[0].Text, keys[0].Text], sent);
        }

        var polled = Task.WhenAll(nodes.Running.Select(node => NextAsync(node, 0, _ => true)));
        await nodes["n1"].Registers.IncrementAsync("hits");
        Assert.All(await polled, state => Assert.Equal(1, state?.Version));
    }

    private static Task<Snapshot?> NextAsync(RegisterNode node, long after, Func<Snapshot, bool> matters) =>
        node.Part<IRegisterWatch>().NextAsync(Key, after, RegisterCommand.Get(), matters, Patience, Cancel);
}
