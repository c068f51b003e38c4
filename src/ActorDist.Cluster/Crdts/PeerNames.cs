using System.Collections.Concurrent;
using ActorDist.Cluster.Crdts.Operations;
using ActorDist.Cluster.Crdts.Replication;
using ActorDist.Cluster.Crdts.Types;
using Akka.Actor;
using ForwardedRequest = ActorDist.Cluster.Crdts.Operations.Schema.ForwardedRequest;

namespace ActorDist.Cluster.Crdts;

/// <summary>Asks other nodes which types a name has, because a CRDT that one of them created may not have reached this node yet.</summary>
internal sealed class PeerNames(ActorSystem system, CrdtSettings settings)
{
    private readonly CrdtReplicator _replicas = new(system, settings.Timeout);

    /// <summary>Returns the types that the peers of a level know. They may include a deleted one.</summary>
    /// <exception cref="CrdtUnansweredException">Too few replicas answered.</exception>
    public async Task<IReadOnlyList<CrdtType>> TypesOfAsync(string name, CrdtLevel level, CancellationToken cancellation)
    {
        var request = new ForwardedRequest { Kind = ForwardedRequest.Types.Kind.List, Name = name, IncludesStateBased = true };
        ConcurrentQueue<CrdtType> types = [];
        if (!await _replicas.GatherAsync(level, AskAsync, cancellation))
            throw CrdtUnansweredException.NotRead(name, level);
        return [.. types];

        async Task<bool> AskAsync(Address peer, CancellationToken token)
        {
            if (await ForwardedRequests.AskAsync(system, peer, request, settings.Timeout, token) is not { Body.HasError: false } reply)
                return false;
            foreach (var found in reply.ToNames())
                types.Enqueue(found.Type);
            return true;
        }
    }
}
