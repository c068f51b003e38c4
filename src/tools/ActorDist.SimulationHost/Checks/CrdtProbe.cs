using ActorDist.Harness.Clients;
using ActorDist.NodeVerification.Workloads.Crdts;
using ActorDist.Testbed.Processes;

namespace ActorDist.SimulationHost.Checks;

/// <summary>Updates one CRDT through a chosen node, and reads that node's replica.</summary>
internal sealed class CrdtProbe(string type, string name)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(15);

    public async Task UpdateAsync(SimulatedNode node, object update, string level)
    {
        var reply = await NodeHttp.SendAsync(
            HttpMethod.Post, At(node, $"w={level}"), NodeHttp.Json(update), Timeout, CancellationToken.None);
        if (!reply.IsDone)
            throw new ClusterException($"{node.Name} did not confirm an update of a {type} at the level {level}: {reply.Error}");
    }

    /// <summary>Returns the value's sorted parts, or the error.</summary>
    public async Task<string> ReadAsync(SimulatedNode node)
    {
        var reply = await NodeHttp.SendAsync(HttpMethod.Get, At(node, "r=local"), body: null, Timeout, CancellationToken.None);
        if (!reply.IsDone)
            return reply.Error;
        var parts = CrdtDefinition.Flatten(reply.Json["value"]!, "").Select(each => $"{each.Fact}{each.Count}");
        return string.Join(' ', parts.Order(StringComparer.Ordinal));
    }

    private Uri At(SimulatedNode node, string query) => new(node.Spec.Http, $"v1/crdts/{type}/{name}?{query}");
}
