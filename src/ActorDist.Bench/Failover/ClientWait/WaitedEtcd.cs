using ActorDist.Bench.Registers.Etcd;
using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Failover;

/// <summary>etcd with its default timeouts. A write is one put.</summary>
internal sealed class WaitedEtcd : IWaitedCluster
{
    private readonly string _folder = Directory.CreateTempSubdirectory("actordist-bench-etcd-").FullName;
    private readonly List<EtcdMember> _members;

    public WaitedEtcd(string executable, IEnumerable<NodeSpec> machines)
    {
        var places = machines
            .Select(each => new EtcdPlace($"etcd{each.Number}", 2379, 2380, Tls: true) { Host = each.Host, Namespace = each.Namespace })
            .ToList();
        var cluster = string.Join(',', places.Select(place => $"{place.Name}={place.PeerUrl}"));
        _members = places.ConvertAll(place => new EtcdMember(executable, Path.Combine(_folder, place.Name), place, cluster));
    }

    public string Name => Registers.SystemNames.Etcd;

    public Task StartAsync(CancellationToken cancellation)
    {
        _members.ForEach(member => member.Start());
        return SettleAsync(cancellation);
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

    public async Task<bool> TryWriteAsync(int member, string id, CancellationToken cancellation) =>
        (await _members[member].Endpoint.PutAsync(id, new byte[] { 1 }, cancellation)).Error is null;

    public async ValueTask DisposeAsync()
    {
        foreach (var member in _members)
            await member.DisposeAsync();
        Directory.Delete(_folder, recursive: true);
    }
}
