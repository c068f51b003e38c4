using ActorDist.Cluster.Crdts.Operations;
using ActorDist.Cluster.Crdts.Replication;
using ActorDist.Cluster.Crdts.Types;
using ActorDist.Cluster.Crdts.Watching;
using Akka.Actor;

namespace ActorDist.Cluster.Crdts;

/// <summary>Fetches a CRDT from the node that served a watch before this one.</summary>
internal sealed class PreviousNode(ActorSystem system, CrdtSettings settings)
{
    /// <summary>A watch usually moves because its node has failed, so this is much shorter than the timeout of a read.</summary>
    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(1);

    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(system);
    private readonly CrdtReplicator _states = new(system, AnswerTimeout);
    private readonly OperationCatchUp _operations = new(system, settings with { Timeout = AnswerTimeout });

    /// <summary>Returns whether this node now has every update that the node in the ID has shown.</summary>
    public async Task<bool> FetchAsync(CrdtName name, WatchId seen, IOperationCrdts operations, CancellationToken cancellation)
    {
        // A node outside the replica set keeps no copy of these types, and its next read may reach another replica.
        if (name.Type is OperationType && operations is OperationForwarder)
            return false;
        if (seen.IsFrom(_cluster.SelfUniqueAddress))
            return true;

        var state = _cluster.State;
        var previous = state.Members.Except(state.Unreachable).FirstOrDefault(member => seen.IsFrom(member.UniqueAddress));
        if (previous is null)
            return false;
        if (name.Type is not ReplicatedDataType type)
            return await _operations.TryFollowAsync(name, previous.UniqueAddress, operations, cancellation);

        try
        {
            var keys = Enumerable.Range(0, type.Parts).Select(part => type.KeyOf(name.Name, part));
            var fetched = await Task.WhenAll(keys.Select(key => _states.FetchAsync(key, previous.Address, cancellation)));
            return !fetched.Contains(value: false);
        }
        catch (AskTimeoutException)
        {
            // This node's replicator has not confirmed the merge.
            return false;
        }
    }
}
