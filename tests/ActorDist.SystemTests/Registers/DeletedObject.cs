using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Verification.Histories;
using Xunit;

namespace ActorDist.SystemTests.Registers;

/// <summary>A CRDT set whose deletion a majority of disks has acknowledged.</summary>
internal sealed class DeletedObject(string type)
{
    private readonly string _name = $"{type}-{Guid.NewGuid():N}";

    /// <summary>Creates the set on one node, and deletes it on another.</summary>
    public async Task MakeAsync(NodeProcess one, NodeProcess other, CancellationToken cancellation)
    {
        var (here, there) = (one.Client, other.Client);
        Assert.Equal(OperationOutcome.Ok, await here.ChangeCrdtAsync(type, _name, new CrdtAct("add", "milk"), Reach.All, cancellation));
        Assert.Equal(OperationOutcome.Ok, await there.DeleteCrdtAsync(type, _name, Reach.Majority, cancellation));
    }

    /// <summary>Waits until each of these nodes says that it was deleted.</summary>
    public Task IsGoneAsync(IReadOnlyCollection<NodeProcess> nodes, CancellationToken cancellation) => Eventually.HoldsAsync(
        async () => (await Task.WhenAll(nodes.Select(node => node.Client.IsDeletedAsync(type, _name, cancellation)))).All(gone => gone),
        () => $"every node says that {_name} was deleted");
}
