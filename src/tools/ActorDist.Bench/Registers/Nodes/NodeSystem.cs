using System.Net;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Registers.Nodes;

/// <summary>A fresh ActorDist cluster on free ports.</summary>
internal sealed class NodeSystem : ISystemUnderTest
{
    private const string ProxyHost = "127.0.0.2";

    private readonly List<DelayProxy> _proxies = [];
    private readonly string _profile;
    private readonly IReadOnlyList<string> _settings;
    private readonly string? _program;
    private readonly ClusterHome _home;
    private readonly ClusterControl _control;
    private NodeMember[] _members = [];

    /// <summary>A cluster that is not started yet.</summary>
    /// <param name="profile">The settings of every node.</param>
    /// <param name="settings">Overrides of the profile, path=value.</param>
    /// <param name="program">The node executable, or null for this build's.</param>
    public NodeSystem(string profile, IReadOnlyList<string> settings, string? program = null)
    {
        _program = program;
        _profile = profile;
        _settings = settings;
        _home = new ClusterHome(Directory.CreateTempSubdirectory("actordist-bench-").FullName);
        _control = new ClusterControl(_home);
    }

    /// <summary>The default node count.</summary>
    public const int Size = 3;

    /// <summary>The setting that keeps paused nodes from suspecting each other.</summary>
    public const string BearsPauses = "akka.cluster.failure-detector.acceptable-heartbeat-pause=1h";

    /// <summary>The number of replicas.</summary>
    public int Nodes { get; init; } = Size;

    /// <summary>Further members, which store nothing.</summary>
    public int Spares { get; init; }

    /// <summary>How the members are connected.</summary>
    public BenchNetwork Network { get; init; } = BenchNetwork.Production;

    /// <summary>The simulated cloud that runs with the nodes, or null for none.</summary>
    public CloudSpec? Cloud { get; init; }

    /// <summary>The cluster's processes.</summary>
    public ClusterHome Home => _home;

    /// <inheritdoc/>
    public string Name { get; init; } = SystemNames.Ours;

    /// <inheritdoc/>
    public IReadOnlyList<ISystemMember> Members => _members;

    /// <inheritdoc/>
    public IReadOnlyList<IRegisterEndpoint> Endpoints => [.. _members.Select(member => member.Endpoint)];

    /// <summary>A member's base URL on its main HTTP port.</summary>
    public Uri HttpOf(ISystemMember member) => _home.Node(member.Name).Spec.Http;

    /// <inheritdoc/>
    public async Task StartAsync(IProgress<string> progress, CancellationToken cancellation)
    {
        var spec = ClusterSpec.Of(Nodes + Spares, _profile, freePorts: true, _settings) with { Replicas = Nodes };
        await _control.StartAllAsync(spec with { Cloud = Cloud, Nodes = [.. spec.Nodes.Select(Configure)] }, progress, cancellation);
        _members = [.. _home.Nodes.Select(node => new NodeMember(node, _control))];
        foreach (var member in _members)
        {
            progress.Report($"waiting for the first write through {member.Name}");
            await member.WaitForWriteAsync(cancellation);
        }
    }

    /// <summary>
    /// Pauses the nodes with SIGSTOP, because idle nodes still gossip, sweep and JIT-compile. Requires <see cref="BearsPauses"/>.
    /// </summary>
    public Task PauseAsync(CancellationToken cancellation) => Task.WhenAll(_home.Alive.Select(node => node.PauseAsync(cancellation)));

    /// <inheritdoc/>
    public Task ResumeAsync(CancellationToken cancellation) => Task.WhenAll(_home.Alive.Select(node => node.ResumeAsync(cancellation)));

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        foreach (var member in _members)
        {
            member.Dispose();
        }

        await _control.KillAllAsync();
        _proxies.ForEach(proxy => proxy.Dispose());
        Directory.Delete(_home.Folder, recursive: true);
    }

    private NodeSpec Configure(NodeSpec node)
    {
        node = node with { Program = _program, Tls = Network.Tls };
        if (Network.RoundTrip == TimeSpan.Zero)
            return node;
        // A node announces the stream port that it binds, so its proxies use the same ports on another loopback address.
        var streamPort = FreePorts.Next();
        foreach (var port in (int[])[node.Port, streamPort])
            _proxies.Add(new DelayProxy(new IPEndPoint(IPAddress.Parse(ProxyHost), port), port, Network.RoundTrip));
        return node with { PublicHost = ProxyHost, Settings = [$"actordist.registers.stream-port={streamPort}"] };
    }
}
