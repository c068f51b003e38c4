using System.Net;
using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Registers.Etcd;

/// <summary>Three fresh etcd members on free ports. By default, etcd fsyncs each write before acknowledging it.</summary>
internal sealed class EtcdSystem : ISystemUnderTest
{
    private const int Size = 3;

    private readonly string _folder = Directory.CreateTempSubdirectory("actordist-bench-etcd-").FullName;
    private readonly List<DelayProxy> _proxies = [];
    private readonly bool _leaderOnly;
    private readonly EtcdMember[] _members;

    /// <summary>A cluster that is not started yet.</summary>
    /// <param name="executable">The program.</param>
    /// <param name="leaderOnly">Whether clients of a closed loop all go to the member that leads at the start.</param>
    /// <param name="network">How the members are connected. The default is <see cref="BenchNetwork.Production"/>.</param>
    public EtcdSystem(string executable, bool leaderOnly, BenchNetwork? network = null)
    {
        _leaderOnly = leaderOnly;
        EtcdPlace[] places = [.. Enumerable.Range(1, Size).Select(i => Place($"etcd{i}", network ?? BenchNetwork.Production))];
        var cluster = string.Join(',', places.Select(place => $"{place.Name}={place.PeerUrl}"));
        _members = [.. places.Select(place => new EtcdMember(executable, Path.Combine(_folder, place.Name), place, cluster))];
    }

    /// <inheritdoc/>
    public string Name => SystemNames.Etcd;

    /// <summary>The version that the members say they have; empty before the start.</summary>
    public string Version { get; private set; } = "";

    /// <inheritdoc/>
    public IReadOnlyList<ISystemMember> Members => _members;

    /// <inheritdoc/>
    public IReadOnlyList<IRegisterEndpoint> Endpoints { get; private set; } = [];

    /// <inheritdoc/>
    public async Task StartAsync(IProgress<string> progress, CancellationToken cancellation)
    {
        foreach (var member in _members)
        {
            member.Start();
        }

        foreach (var member in _members)
        {
            progress.Report($"waiting for the first write through {member.Name}");
            await member.WaitForWriteAsync(cancellation);
        }

        var states = await Task.WhenAll(_members.Select(member => member.StatusAsync(cancellation)));
        Version = states[0].Version;
        Endpoints = [.. _members.Zip(states)
            .Where(pair => !_leaderOnly || pair.Second.Member == pair.Second.Leader)
            .Select(pair => pair.First.Endpoint)];
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        foreach (var member in _members)
        {
            await member.DisposeAsync();
        }

        _proxies.ForEach(proxy => proxy.Dispose());
        Directory.Delete(_folder, recursive: true);
    }

    private EtcdPlace Place(string name, BenchNetwork network)
    {
        var place = new EtcdPlace(name, FreePorts.Next(), FreePorts.Next(), network.Tls);
        if (network.RoundTrip == TimeSpan.Zero)
            return place;
        var port = FreePorts.Next();
        _proxies.Add(new DelayProxy(new IPEndPoint(IPAddress.Loopback, port), place.PeerPort, network.RoundTrip));
        return place with { ProxyPort = port };
    }
}
