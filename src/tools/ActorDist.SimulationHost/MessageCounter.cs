using ActorDist.Harness.Clients;
using ActorDist.NodeVerification.Simulation.WholeNode;
using ActorDist.Simulation.Networking;
using ActorDist.Simulation.Scheduling;
using ActorDist.Testbed.Processes;

namespace ActorDist.SimulationHost;

/// <summary>Counts the messages on the simulated links while clients send scaling requests for ten groups to random members.</summary>
internal sealed class MessageCounter(IReadOnlyList<SimulatedNode> nodes)
{
    private const int Groups = 10, Clients = 64;
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan Idle = TimeSpan.FromSeconds(4);

    private int _sent;

    private long Packets => nodes.Sum(from => nodes.Where(to => to != from).Sum(to => Network.Between(from.Machine, to.Machine).Packets));

    /// <exception cref="ClusterException">A request was not executed.</exception>
    public async Task<MessageCounts> RunAsync()
    {
        await AwaitBalanceAsync();
        for (var group = 0; group < Groups; group++)
            await SubmitAsync(group, change: 1);

        // Opens the connections, and lets the members learn where the shards are.
        await SendAsync(Clients, each: nodes.Count);
        await Task.Delay(Idle, CancellationToken.None);
        var before = Packets;
        await Task.Delay(Idle, CancellationToken.None);
        var idle = (Packets - before) / Idle.TotalSeconds;
        return new MessageCounts(nodes.Count, idle, await PerRequestAsync(clients: 1, each: 200), await PerRequestAsync(Clients, each: 10));

        async Task<double> PerRequestAsync(int clients, int each)
        {
            var (packets, began) = (Packets, Scheduler.Now);
            await SendAsync(clients, each);
            return (Packets - packets - (idle * (Scheduler.Now - began).TotalSeconds)) / (clients * each);
        }
    }

    private async Task AwaitBalanceAsync()
    {
        if (!await Polling.UntilAsync(IsBalancedAsync, Operator.RecoveryTimeout, TimeSpan.FromSeconds(1), CancellationToken.None))
            throw new ClusterException("the shards were not spread over all members");

        async Task<bool> IsBalancedAsync(CancellationToken cancellation)
        {
            var shards = (await nodes[0].Client.ShardsAsync(cancellation)).Regions.Select(region => region.Shards.Count).ToList();
            return shards.Count == nodes.Count && shards.Min() > 0 && shards.Max() - shards.Min() <= 1;
        }
    }

    private Task SendAsync(int clients, int each) => Task.WhenAll(Enumerable.Range(0, clients).Select(async _ =>
    {
        for (var i = 0; i < each; i++)
            await SubmitAsync(Random.Shared.Next(Groups), i % 2 == 0 ? 1 : -1);
    }));

    private async Task SubmitAsync(int group, int change)
    {
        var request = new ScalingRequest($"counted-{_sent++}", $"counted/g{group}", change);
        var reply = await nodes[Random.Shared.Next(nodes.Count)].Client.SubmitAsync(request, Timeout, CancellationToken.None);
        if (reply.Outcome != SubmitOutcome.Executed)
            throw new ClusterException($"{request.RequestId} was not executed: {reply.Error}");
    }
}
