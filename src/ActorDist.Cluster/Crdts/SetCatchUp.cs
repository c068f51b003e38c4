using ActorDist.Cluster.Crdts.Operations;
using ActorDist.Cluster.Crdts.Replication;
using ActorDist.Cluster.Crdts.Types;
using Akka.Actor;
using ForwardedRequest = ActorDist.Cluster.Crdts.Operations.Schema.ForwardedRequest;

namespace ActorDist.Cluster.Crdts;

/// <summary>Brings a set up to a level. One request compares all its parts with a peer, and only those that differ are fetched.</summary>
internal sealed class SetCatchUp(ActorSystem system, CrdtSettings settings)
{
    private readonly CrdtReplicator _replicas = new(system, settings.Timeout);
    private readonly PartDigests _digests = new(system, settings.Timeout);

    /// <summary>The parts to fetch. A peer that could not send its digests may differ in all.</summary>
    public static IEnumerable<int> Differing(IReadOnlyList<ulong> own, IReadOnlyList<ulong> theirs) =>
        Enumerable.Range(0, own.Count).Where(part => theirs.Count != own.Count || theirs[part] != own[part]);

    /// <summary>Returns false if too few replicas answered.</summary>
    /// <exception cref="CrdtUnansweredException">This node's replicator did not answer.</exception>
    public async Task<bool> RunAsync(CrdtName name, ReplicatedDataType type, CrdtLevel level, CancellationToken cancellation)
    {
        var request = new ForwardedRequest { Kind = ForwardedRequest.Types.Kind.Digests, Type = type.Name, Name = name.Name };
        var own = _digests.ReadAsync(type, name.Name, cancellation);
        try
        {
            return await _replicas.GatherAsync(level, FetchAsync, cancellation);
        }
        catch (AskTimeoutException)
        {
            throw new CrdtUnansweredException($"timed out reading {name} on this node");
        }

        async Task<bool> FetchAsync(Address peer, CancellationToken token)
        {
            if (await ForwardedRequests.AskAsync(system, peer, request, settings.Timeout, token) is not { } reply)
                return false;

            var keys = Differing(await own, reply.Body.Digests).Select(part => type.KeyOf(name.Name, part));
            var merged = await Task.WhenAll(keys.Select(key => _replicas.FetchAsync(key, peer, token)));
            return !merged.Contains(false);
        }
    }
}
