using ActorDist.Client;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Failover.ClientWait;

/// <summary>ActorDist's nodes, reached through the shipped client with default options, and through HAProxy if it is installed.</summary>
internal sealed class WaitedNodes(ClusterSpec spec) : IWaitedCluster
{
    private const int Groups = 6;
    private const int Keys = 1000;

    private readonly ClusterHome _home = new(Directory.CreateTempSubdirectory("actordist-takeover-").FullName);
    private GuideBalancer? _balancer;
    private ClusterClient? _client;
    private bool _keepsLogs;

    public string Name => Registers.SystemNames.Ours;

    public async Task StartAsync(CancellationToken cancellation)
    {
        await new ClusterControl(_home).StartAllAsync(spec, new Progress<string>(), cancellation);
        await CreateGroupsAsync(cancellation);
        if (!File.Exists(GuideBalancer.Program))
            return;

        _balancer = new GuideBalancer(Path.Combine(_home.Folder, "haproxy"));
        _balancer.Start(spec.Nodes);
    }

    public void Supervise()
    {
        foreach (var node in _home.Nodes.Where(node => node.State == NodeState.Ended))
            node.Start(_home.Spec, _home.Spec.Seeds());
    }

    public async Task<int> SettleAsync(CancellationToken cancellation)
    {
        try
        {
            await FailoverRun.RestoreAsync(_home, new ClusterControl(_home), new Progress<string>(), cancellation);
        }
        catch (ClusterException)
        {
            _keepsLogs = true;
            throw;
        }

        var members = await _home.Nodes[0].Client.MembersAsync(cancellation);
        return NodeSpec.NumberOf(members.OldestName!) - 1;
    }

    public ProcessIdentity ProcessOf(int member) =>
        _home.Nodes[member].Identity ?? throw new ClusterException($"{_home.Nodes[member].Name} is not running.");

    public IReadOnlyList<Caller> Connect(int first)
    {
        Uri[] addresses = [.. spec.Nodes.Select(node => node.Http)];
        _client?.Dispose();
        _client = new ClusterClient(LabCredentials.Secure(new ClientOptions([.. addresses[first..], .. addresses[..first]])));
        if (_balancer is null)
            return [Through(_client)];

        return [Through(_client), Through(_balancer)];
    }

    public async ValueTask DisposeAsync()
    {
        _client?.Dispose();
        _balancer?.Dispose();
        if (_balancer is { State: not NodeState.Ended })
            await _balancer.KillAsync(CancellationToken.None);

        await new ClusterControl(_home).KillAllAsync();
        if (!_keepsLogs)
            Directory.Delete(_home.Folder, recursive: true);
    }

    /// <summary>A removal would not create its group.</summary>
    private async Task CreateGroupsAsync(CancellationToken cancellation)
    {
        using var client = new ClusterClient(LabCredentials.Secure(new ClientOptions([.. spec.Nodes.Select(node => node.Http)])));
        for (var group = 0; group < Groups; group++)
            await client.Groups.SubmitAsync(NewId(), GroupName(group), 1, cancellation);
    }

    private static Caller Through(ClusterClient client) => new(
        Caller.Client,
        new(Caller.ScalingRequest, stop => client.Groups.SubmitAsync(NewId(), AnyGroup(), AnyChange(), stop)),
        new(Caller.Put, stop => client.Registers.PutAsync(AnyKey("value"), "1", stop)),
        new("get", stop => client.Registers.GetAsync(AnyKey("value"), stop)),
        new("transaction", stop => client.Transactions.RunAsync(Transfer(), stop)),
        new("lock", stop => LockAsync(client, stop)));

    private static Caller Through(GuideBalancer balancer) => new(
        Caller.Balancer,
        new(Caller.ScalingRequest, stop => balancer.PutAsync($"v1/requests/{NewId()}", AnyRequest(), key: null, stop)),
        new(Caller.Put, stop => balancer.PutAsync($"v1/registers/{AnyKey("plain")}", "1", NewId(), stop)));

    private static async Task LockAsync(ClusterClient client, CancellationToken stop)
    {
        var held = await client.Locks.AcquireAsync(NewId(), lease: null, stop);
        await held.DisposeAsync();
    }

    private static Transaction Transfer() => new() { Then = [Step.Increment(AnyKey("from"), -1), Step.Increment(AnyKey("to"))] };

    private static string NewId() => Guid.NewGuid().ToString("N");

    private static string AnyKey(string prefix) => $"{prefix}-{Random.Shared.Next(Keys)}";

    private static string GroupName(int number) => $"bench/web{number}";

    private static string AnyGroup() => GroupName(Random.Shared.Next(Groups));

    /// <summary>Half of the requests remove a server, so the groups stay small.</summary>
    private static int AnyChange() => Random.Shared.GetItems([-1, 1], 1)[0];

    private static string AnyRequest() => $$"""{"groupId": "{{AnyGroup()}}", "change": {{AnyChange()}}}""";
}
