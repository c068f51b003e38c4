using ActorDist.Bench.Registers.Etcd;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Failover.ClientWait;

/// <summary>etcd with its default timeouts.</summary>
internal sealed class WaitedEtcd : IWaitedCluster
{
    private readonly string _folder = Directory.CreateTempSubdirectory("actordist-bench-etcd-").FullName;
    private readonly List<EtcdMember> _members;
    private readonly EtcdCallers _callers;

    public WaitedEtcd(string executable, IEnumerable<NodeSpec> machines)
    {
        var places = machines
            .Select(each => new EtcdPlace($"etcd{each.Number}", 2379, 2380, Tls: true) { Host = each.Host, Namespace = each.Namespace })
            .ToList();
        var cluster = string.Join(',', places.Select(place => $"{place.Name}={place.PeerUrl}"));
        _members = places.ConvertAll(place => new EtcdMember(executable, Path.Combine(_folder, place.Name), place, cluster));
        _callers = new EtcdCallers(executable, Path.Combine(_folder, "client"), _members);
    }

    public string Name => Registers.SystemNames.Etcd;

    public async Task StartAsync(CancellationToken cancellation)
    {
        _members.ForEach(member => member.Start());
        await SettleAsync(cancellation);
        await _callers.StartAsync(cancellation);
    }

    public void Supervise()
    {
        foreach (var member in _members.Where(member => ProcessIdentity.Of(member.Pid) is not { IsAlive: true }))
            member.Start();
    }

    public async Task<int> SettleAsync(CancellationToken cancellation)
    {
        foreach (var member in _members)
            await member.WaitForWriteAsync(cancellation);
        var states = await Task.WhenAll(_members.Select(member => member.StatusAsync(cancellation)));
        var leader = Array.FindIndex(states, state => state.Member == state.Leader);
        return leader >= 0 ? leader : throw new ClusterException("etcd lost its leader without a fault. Run the benchmark on idle cores.");
    }

    public ProcessIdentity ProcessOf(int member) =>
        ProcessIdentity.Of(_members[member].Pid) ?? throw new ClusterException($"{_members[member].Name} is not running.");

    public IReadOnlyList<Caller> Connect(int first) => _callers.StartingAt(first);

    public async ValueTask DisposeAsync()
    {
        _callers.Dispose();
        if (_callers.State != NodeState.Ended)
            await _callers.KillAsync(CancellationToken.None);

        foreach (var member in _members)
            await member.DisposeAsync();
        Directory.Delete(_folder, recursive: true);
    }
}
