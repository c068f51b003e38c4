using System.Text.Json.Nodes;
using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Nodes;
using ActorDist.Client;

namespace ActorDist.Bench.Autoscale.Scaling.Postgres;

/// <summary>Sends the same requests with the same client as <see cref="NodeScalingRun"/>. Each client stays with one node.</summary>
internal sealed class PostgresScalingRun(PostgresSystem system, ScalingLoad load, IProgress<string> progress)
    : ScalingRun(system.Name, system.Processes, load, progress), IDisposable
{
    private readonly NodeConnection[] _connections = [.. system.Nodes.Select(node => new NodeConnection(node.Address))];

    public void Dispose() => Array.ForEach(_connections, connection => connection.Dispose());

    /// <summary>The first message starts a group's entity.</summary>
    protected override async ValueTask CreateAsync(int group, CancellationToken cancellation) => await SizeAsync(group, cancellation);

    protected override Task<EndpointReply> ScaleAsync(int client, string id, int group, int change, CancellationToken cancellation) =>
        ConnectionOf(client).ChangeAsync(ScalingGroups.Submission(id, $"group-{group}", change), seen: null, cancellation);

    protected override async Task<int> SizeAsync(int group, CancellationToken cancellation)
    {
        var reply = await ConnectionOf(group).ReadAsync($"v1/groups/group-{group}", seen: null, cancellation);
        cancellation.ThrowIfCancellationRequested();
        if (reply.Value is not { } body)
            throw new HttpRequestException($"group-{group} could not be read: {reply.Error}");

        return (int)JsonNode.Parse(body.Span)!["servers"]!;
    }

    private NodeConnection ConnectionOf(int number) => _connections[number % _connections.Length];
}
