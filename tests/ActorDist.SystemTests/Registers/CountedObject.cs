using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Verification.Histories;

namespace ActorDist.SystemTests.Registers;

/// <summary>A CRDT counter for one test, and the number of increments that a majority of disks has acknowledged.</summary>
internal sealed class CountedObject(string type)
{
    private static readonly CrdtAct One = new("inc");
    private readonly string _name = $"{type}-{Guid.NewGuid():N}";
    private int _acknowledged;

    public int Acknowledged => Volatile.Read(ref _acknowledged);

    /// <summary>Keeps incrementing on each of these nodes until that node stops answering.</summary>
    public Task CountUntilKilledAsync(IEnumerable<NodeProcess> nodes, CancellationToken cancellation) => Task.WhenAll(nodes.Select(async node =>
    {
        var client = node.Client;
        while (await client.ChangeCrdtAsync(type, _name, One, Reach.Majority, cancellation) == OperationOutcome.Ok)
            Interlocked.Increment(ref _acknowledged);
    }));

    /// <summary>Waits until these nodes show the same value, which includes every acknowledged increment.</summary>
    public async Task IsWholeAsync(IReadOnlyCollection<NodeProcess> nodes, CancellationToken cancellation)
    {
        long?[] counted = [];
        await Eventually.HoldsAsync(
            async () =>
            {
                counted = await Task.WhenAll(nodes.Select(node => node.Client.CountAsync(type, _name, Reach.Local, cancellation)));
                return counted.All(count => count >= Acknowledged && count == counted[0]);
            },
            () => $"all {Acknowledged} acknowledged counts of {_name} are at every node; there are {string.Join(", ", counted)}");
    }
}
