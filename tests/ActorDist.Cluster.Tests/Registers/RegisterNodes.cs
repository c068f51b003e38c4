using ActorDist.Cluster.Quorum;
using ActorDist.Cluster.Registers;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;
using Akka.Actor;
using Microsoft.Extensions.DependencyInjection;

namespace ActorDist.Cluster.Tests.Registers;

/// <summary>A cluster of nodes n1, n2 ... in this process, which talk over Akka.Remote and keep their registers on disk.</summary>
internal sealed class RegisterNodes : IAsyncDisposable
{
    private readonly TemporaryDirectory _data = new();
    private readonly Dictionary<string, RegisterNode> _running = new(StringComparer.Ordinal);
    private readonly RegisterSettings _settings;
    private readonly IStateMachine[] _machines;
    private readonly QuorumSettings? _quorum;
    private Action<IServiceCollection>? _more;
    private Address? _seed;

    private RegisterNodes(RegisterSettings settings, IStateMachine[] machines, QuorumSettings? quorum) =>
        (_settings, _machines, _quorum) = (settings, machines, quorum);

    public RegisterNode this[string name] => _running[name];

    public IEnumerable<RegisterNode> Running => _running.Values;

    /// <summary>Starts nodes and waits until their registers are bootstrapped.</summary>
    /// <param name="count">The number of nodes.</param>
    /// <param name="cancel">Cancels the wait.</param>
    /// <param name="settings">Replaces <see cref="Settings"/>.</param>
    /// <param name="machines">State machines in addition to <c>register</c>.</param>
    public static Task<RegisterNodes> StartAsync(
        int count, CancellationToken cancel, RegisterSettings? settings = null, params IStateMachine[] machines) =>
        StartAsync(count, settings ?? Settings, quorum: null, machines, cancel);

    /// <summary>Starts nodes that have the quorum store too, and waits until it knows its replicas.</summary>
    public static async Task<RegisterNodes> StartWithQuorumAsync(int count, QuorumSettings quorum, CancellationToken cancel)
    {
        var nodes = await StartAsync(count, Settings, quorum, [], cancel);
        await Eventually.HoldsAsync(
            () => nodes.Running.All(node => node.QuorumReplicas.PreferenceList(new("a/b")).Count(place => place.IsUp) == count));
        return nodes;
    }

    /// <summary>Starts nodes. The extra services apply only to nodes that are started later.</summary>
    public static async Task<RegisterNodes> StartAsync(int count, RegisterSettings settings, Action<IServiceCollection> more, CancellationToken cancel)
    {
        var nodes = await StartAsync(count, settings, quorum: null, [], cancel);
        nodes._more = more;
        return nodes;
    }

    private static async Task<RegisterNodes> StartAsync(
        int count, RegisterSettings settings, QuorumSettings? quorum, IStateMachine[] machines, CancellationToken cancel)
    {
        var nodes = new RegisterNodes(settings with { FoundingReplicas = count }, [new RegisterStateMachine(), .. machines], quorum);
        for (var i = 1; i <= count; i++)
            await nodes.StartAsync($"n{i}", cancel);
        await Eventually.HoldsAsync(() => nodes.Running.All(node => node.Replicas.View.WaitingFor is null));
        return nodes;
    }

    public static RegisterSettings Settings { get; } = new(
        FoundingReplicas: 3,
        OperationTimeout: TimeSpan.FromSeconds(5),
        HedgeAfter: TimeSpan.FromMilliseconds(100),
        MaxUnderWay: 10_000,
        MaxWaiting: 1_000,
        PreparedBytes: 1024 * 1024,
        CollectAfter: TimeSpan.Zero);

    public async Task<RegisterNode> StartAsync(string name, CancellationToken cancel)
    {
        var node = await RegisterNode.StartAsync(name, _data[name], _settings, _machines, _quorum, _more, _seed, cancel);
        _seed ??= node.Address;
        return _running[name] = node;
    }

    /// <summary>Starts a node that forms its own cluster, or that has another seed.</summary>
    public async Task<RegisterNode> StartApartAsync(string name, CancellationToken cancel) =>
        _running[name] = await RegisterNode.StartAsync(name, _data[name], _settings, _machines, _quorum, _more, seed: null, cancel);

    public async Task StopAsync(string name)
    {
        _running.Remove(name, out var node);
        await node!.DisposeAsync();
        if (node.Address.Equals(_seed))
            _seed = _running.Values.FirstOrDefault()?.Address;
    }

    public string StoragePath(string name) => Path.Combine(_data[name], "storage");

    /// <summary>Deletes the data directory of a stopped node.</summary>
    public void WipeDisk(string name) => Directory.Delete(_data[name], recursive: true);

    /// <summary>Deletes the storage of a stopped node, but keeps its identity file.</summary>
    public void LoseStorage(string name) => Directory.Delete(StoragePath(name), recursive: true);

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_running.Values.Select(node => node.DisposeAsync().AsTask()));
        _data.Dispose();
    }
}
