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
        var (here, there) = (new CrdtHttpClient(one.Spec.Http), new CrdtHttpClient(other.Spec.Http));
        Assert.Equal(OperationOutcome.Ok, await here.ChangeAsync(type, _name, new CrdtAct("add", "milk"), "all", cancellation));
        Assert.Equal(OperationOutcome.Ok, await there.DeleteAsync(type, _name, "majority", cancellation));
    }

    /// <summary>Waits until each of these nodes says that it was deleted.</summary>
    public Task IsGoneAsync(IReadOnlyCollection<NodeProcess> nodes, CancellationToken cancellation) => Eventually.HoldsAsync(
        async () => (await Task.WhenAll(nodes.Select(node => new CrdtHttpClient(node.Spec.Http).IsDeletedAsync(type, _name, cancellation)))).All(gone => gone),
        () => $"every node says that {_name} was deleted");
}
