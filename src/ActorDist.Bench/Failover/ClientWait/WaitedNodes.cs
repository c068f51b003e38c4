using ActorDist.Client;
using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Failover;

/// <summary>ActorDist's nodes. A write is a scaling request through the shipped client.</summary>
internal sealed class WaitedNodes(ClusterSpec spec) : IWaitedCluster
{
    private readonly ClusterHome _home = new(Directory.CreateTempSubdirectory("actordist-takeover-").FullName);
    private ClusterClient[] _clients = [];

    public string Name => Registers.SystemNames.Ours;

    public async Task StartAsync(CancellationToken cancellation)
    {
        await new ClusterControl(_home).StartAllAsync(spec, new Progress<string>(), cancellation);
        // The benchmark retries for both systems alike, so the clients do not.
        var options = _home.Nodes.Select(node => new ClientOptions([node.Spec.Http]) { Patience = TimeSpan.Zero });
        _clients = [.. options.Select(each => new ClusterClient(LabCredentials.Secure(each)))];
    }

    public void Supervise()
    {
        foreach (var node in _home.Nodes.Where(node => node.State == NodeState.Ended))
            node.Start(_home.Spec, _home.Spec.Seeds());
    }

    public async Task<int> SettleAsync(CancellationToken cancellation)
    {
        await FailoverRun.RestoreAsync(_home, new ClusterControl(_home), new Progress<string>(), cancellation);
        var members = await _home.Nodes[0].Client.MembersAsync(cancellation);
        return NodeSpec.NumberOf(members.OldestName!) - 1;
    }

    public ProcessIdentity ProcessOf(int member) =>
        _home.Nodes[member].Identity ?? throw new ClusterException($"{_home.Nodes[member].Name} is not running.");

    public async Task<bool> TryWriteAsync(int member, string id, CancellationToken cancellation)
    {
        try
        {
            // Half of the random IDs add a server, so the group stays small.
            var change = id[0] < '8' ? 1 : -1;
            await _clients[member].Groups.SubmitAsync(id, "bench/web", change, cancellation);
            return true;
        }
        catch (Exception e) when (e is NotDoneException or OperationCanceledException)
        {
            return false;
        }
    }

    public async ValueTask DisposeAsync()
    {
        Array.ForEach(_clients, client => client.Dispose());
        await new ClusterControl(_home).KillAllAsync();
        Directory.Delete(_home.Folder, recursive: true);
    }
}
