using ActorDist.Cluster.Clocks;
using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Crdts.Documents;
using ActorDist.Cluster.Events;
using Xunit;

namespace ActorDist.Cluster.Tests.Crdts;

/// <summary>Three nodes with CRDTs in this process.</summary>
public sealed class CrdtNodes : IAsyncLifetime
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);
    private readonly TemporaryDirectory _directory = new();
    private readonly List<CrdtNode> _nodes = [];

    /// <summary>How often their replicators gossip, in HOCON.</summary>
    public string Gossip { get; init; } = "300ms";

    public ICrdts this[string name] => Node(name).Crdts;

    internal IDocuments DocumentsOf(string name) => Node(name).Documents;

    public Akka.Actor.IInternalActorRef ReplicatorOf(string name) => Node(name).Replicator;

    public IReadOnlyList<string> Names => [.. _nodes.Select(node => node.Name)];

    public async ValueTask InitializeAsync()
    {
        foreach (var name in (string[])["n1", "n2", "n3"])
            await StartAsync(name);
        await Eventually.HoldsAsync(() => _nodes.TrueForAll(node => node.Members == 3), "three members are Up");
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var node in _nodes)
            await node.DisposeAsync();
        _directory.Dispose();
    }

    public IReadOnlyList<string> EventsOf(string node, string subject) => Node(node).EventsOf(subject);

    internal NodeClock ClockOf(string node) => Node(node).Clock;

    internal NodeEventLog LogOf(string node) => Node(node).Log;

    /// <summary>Starts a node on its existing data directory.</summary>
    /// <param name="name">The node's name.</param>
    /// <param name="joining">Operations to run on the node while it joins.</param>
    public async Task StartAsync(string name, Func<ICrdts, Task>? joining = null)
    {
        var cancel = TestContext.Current.CancellationToken;
        var node = await CrdtNode.StartAsync(name, _directory[name], Gossip, cancel);
        var seed = _nodes.FirstOrDefault()?.Address;
        _nodes.Add(node);

        // Wait until the replicator has loaded its disk, so that the operations reach it before it knows any peer.
        if (joining is not null)
            await node.Crdts.ListAsync(cancel);
        var tried = joining?.Invoke(node.Crdts) ?? Task.CompletedTask;
        await node.JoinAsync(seed, cancel);
        await tried;
    }

    /// <summary>Makes a node leave the cluster, and stops it.</summary>
    public async Task EndAsync(string name)
    {
        var node = Node(name);
        _nodes.Remove(node);
        await node.LeaveAsync(TestContext.Current.CancellationToken);
        await node.DisposeAsync();
        await Eventually.HoldsAsync(() => _nodes.TrueForAll(each => each.Members == _nodes.Count), $"{name} is removed");
    }

    /// <summary>Deletes the data directory of a stopped node.</summary>
    public void WipeDisk(string name) => Directory.Delete(_directory[name], recursive: true);

    /// <summary>Stops a node's replicator. The node stays a member.</summary>
    public Task StopReplicatorAsync(string name) => Node(name).StopReplicatorAsync(Patience);

    /// <summary>Stops all nodes.</summary>
    public async Task StopAllAsync()
    {
        foreach (var node in _nodes)
            await node.DisposeAsync();
        _nodes.Clear();
    }

    private CrdtNode Node(string name) => _nodes.Find(node => string.Equals(node.Name, name, StringComparison.Ordinal))!;
}
