using System.Collections.Concurrent;
using ActorDist.Harness.Cloud;

namespace ActorDist.NodeVerification.Workloads.Groups;

/// <summary>Injects cloud faults for one group, gives its servers connections, and reads what the cloud did.</summary>
internal sealed class GroupCloud(WorkloadPlace place, GroupTenant tenant)
{
    private static readonly string[] Kinds = [.. CloudFault.Kinds.Keys];
    private static readonly TimeSpan ConnectionTime = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan LongestBuild = TimeSpan.FromSeconds(5);

    private readonly CloudClient _cloud = place.Cloud!.Client;
    private readonly ConcurrentQueue<(string Server, double From, double To)> _connections = new();
    private Task _connected = Task.CompletedTask;
    private bool _mayBeStuck;

    private string Key => $"{tenant.Name}/{tenant.GroupId}";

    public async Task<CloudFault> InjectAsync(Random random)
    {
        var kind = Kinds[random.Next(Kinds.Length)];
        var operation = CloudFault.OperationOf(kind) ?? CloudFault.Operations[random.Next(CloudFault.Operations.Count)];
        var fault = new CloudFault(kind, operation, Key, random.Next(1, 3), $"{random.Next(100, 3000)}ms", Limit: random.Next(1, 3));
        _mayBeStuck |= kind is "stuck";
        await _cloud.AddFaultAsync(fault, CancellationToken.None);
        return fault;
    }

    /// <summary>Keeps a connection open to each serving server for a while, unless the last ones are still open.</summary>
    public void Connect()
    {
        if (tenant.Drains && _connected.IsCompletedSuccessfully)
            _connected = ConnectAsync();
    }

    public async Task HealAsync()
    {
        await _connected;
        await _cloud.ClearFaultsAsync(CancellationToken.None);
    }

    public async Task<CloudFacts> FactsAsync()
    {
        var ledger = await _cloud.LedgerAsync(Key, CancellationToken.None);
        return new CloudFacts(ServerLife.Of(ledger, tenant.Origin))
        {
            Drains = tenant.Drains,
            IsNewestFirst = tenant.Order is "newest-first",
            Owned = ledger is [var first, ..] ? (first.At - tenant.Origin).TotalSeconds : double.PositiveInfinity,
            Connections = [.. _connections],
        };
    }

    /// <summary>Describes a server that exists but does not serve, or returns null.</summary>
    public async Task<string?> IdleServerAsync()
    {
        var idle = (await _cloud.ServersAsync(Key, CancellationToken.None))
            .FirstOrDefault(server => server is not { Status: "ACTIVE", Nodes: [{ Condition: "ENABLED" }] });
        // The build timeout is an hour, so the cloud's operator ends a build that a fault has stalled.
        if (idle is { Status: "BUILD" } && idle.Created < DateTimeOffset.UtcNow - LongestBuild && _mayBeStuck)
            await _cloud.FailBuildAsync(idle.Id, CancellationToken.None);
        return idle is null ? null : $"{idle.Id} is {idle.Status} and does not serve";
    }

    private async Task ConnectAsync()
    {
        var nodes = await SetConnectionsAsync(1);
        var from = tenant.Now;
        await Task.Delay(ConnectionTime, CancellationToken.None);
        nodes.ForEach(node => _connections.Enqueue((node.Server, from, tenant.Now)));
        await SetConnectionsAsync(0);
    }

    /// <summary>Skips the nodes that have drained, because the call would attach them again if they were detached meanwhile.</summary>
    private async Task<List<CloudNode>> SetConnectionsAsync(int count)
    {
        var nodes = (await _cloud.NodesAsync(tenant.Name, CancellationToken.None))
            .Where(node => count > 0 ? node.Condition is "ENABLED" : node.Connections > 0).ToList();
        await Task.WhenAll(
            nodes.Select(node => _cloud.PutNodeByOperatorAsync(node.Balancer, node.Server, node.Port, count, CancellationToken.None)));
        return nodes;
    }
}
