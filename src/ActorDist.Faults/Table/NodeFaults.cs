using System.Collections.Concurrent;
using System.Diagnostics;
using ActorDist.Cluster.Faults.Links;
using ActorDist.Faults;
using ActorDist.Faults.Table;
using Akka.Actor;

namespace ActorDist.Cluster.Faults.Table;

/// <summary>
/// One node's fault table, with a rule per direction of each of its links. The table is in memory, so a new process has none. A
/// partition survives that because the other end enforces it too.
/// </summary>
public sealed class NodeFaults : ILinkFaults
{
    /// <summary>The maximum number of peers in the table.</summary>
    public const int MaxPeers = 256;

    /// <summary>The channel of Akka.Remote, as <c>actordist.registers.channel</c> calls it.</summary>
    public const string AkkaChannel = "akka";

    /// <summary>The channel of the registers' own streams.</summary>
    public const string StreamChannel = "stream";

    private readonly ConcurrentDictionary<string, PeerLink> _peers = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<(string Peer, string Channel), LinkFlow> _flows = new();

    /// <summary>Node names by host and port. Entries are never removed, so faults still apply to a node that leaves and returns.</summary>
    private readonly ConcurrentDictionary<(string Host, int Port), string> _names = new();

    private readonly INodeNames _directory;
    private readonly Func<double> _random;
    private readonly Lock _change = new();
    private TaskCompletionSource _changed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long _seenVersion = -1;

    /// <summary>Creates an empty fault table.</summary>
    /// <param name="self">This node's name.</param>
    /// <param name="directory">Maps node names to addresses.</param>
    /// <param name="settings">The limits.</param>
    /// <param name="random">A thread-safe source of uniform numbers in [0, 1), or null for the default.</param>
    public NodeFaults(string self, INodeNames directory, FaultSettings settings, Func<double>? random = null)
    {
        (Self, _directory, Settings) = (self, directory, settings);
        _random = random ?? Random.Shared.NextDouble;
    }

    /// <summary>The rules have changed; raised on the thread that changed them.</summary>
    public event EventHandler? Changed;

    /// <summary>This node's name.</summary>
    public string Self { get; }

    /// <summary>The fault injection settings.</summary>
    public FaultSettings Settings { get; }

    /// <summary>Changes whenever the node directory does.</summary>
    internal long NamesVersion => _directory.Version;

    /// <summary>Completes when the rules next change.</summary>
    internal Task NextChange => Volatile.Read(ref _changed).Task;

    /// <summary>A monotonic timestamp.</summary>
    internal static TimeSpan Now => Stopwatch.GetElapsedTime(0);

    /// <summary>Applies the rules that involve this node and ignores the rest. Links that are not listed keep their rules.</summary>
    /// <exception cref="FaultRefusedException">The table would have too many peers. Nothing was changed.</exception>
    public void Apply(IReadOnlyList<LinkFault> faults)
    {
        lock (_change)
        {
            var peers = faults
                .SelectMany(fault => (string[])[fault.Link.From, fault.Link.To])
                .Concat(_peers.Keys)
                .Distinct(StringComparer.Ordinal)
                .Count(name => !IsSelf(name));
            if (peers > MaxPeers)
                throw new FaultRefusedException($"the faults name {peers} other nodes, but the limit is {MaxPeers}");
            foreach (var (link, rule) in faults)
            {
                if (IsSelf(link.From))
                    Peer(link.To).Outgoing = OutgoingRule.Of(rule, _random);
                else if (IsSelf(link.To))
                    Peer(link.From).Incoming = rule;
            }

            Notify();
        }
    }

    /// <summary>Ends every fault of this node's links.</summary>
    public void Heal()
    {
        lock (_change)
        {
            foreach (var peer in _peers.Values)
                (peer.Outgoing, peer.Incoming) = (OutgoingRule.Pass, LinkRule.Pass);
            Notify();
        }
    }

    /// <summary>Returns the traffic counters by link and channel.</summary>
    public IReadOnlyList<LinkObservation> Observe() =>
    [
        .. _flows.Values.SelectMany(flow => flow.Observe(Self))
            .OrderBy(seen => seen.From, StringComparer.Ordinal)
            .ThenBy(seen => seen.To, StringComparer.Ordinal)
            .ThenBy(seen => seen.Channel, StringComparer.Ordinal),
    ];

    /// <summary>The rules that are not <c>pass</c>, by link.</summary>
    public IReadOnlyList<LinkFault> Rules() =>
    [
        .. _peers.Values
            .SelectMany(peer => (LinkFault[])
            [
                new LinkFault(new Link(Self, peer.Name), peer.Outgoing.Rule), new LinkFault(new Link(peer.Name, Self), peer.Incoming),
            ])
            .Where(fault => fault.Rule.IsCut || fault.Rule.IsSlow)
            .OrderBy(fault => fault.Link.ToString(), StringComparer.Ordinal),
    ];

    /// <inheritdoc/>
    public bool IsConnectable(string peer) => !_peers.TryGetValue(peer, out var link) || link.IsConnectable;

    /// <inheritdoc/>
    public async Task WhenConnectableAsync(string peer, CancellationToken cancellation)
    {
        while (true)
        {
            // Capture the task before the check, so that a concurrent change is not missed.
            var changed = NextChange;
            if (IsConnectable(peer))
                return;
            await changed.WaitAsync(cancellation);
        }
    }

    /// <summary>Takes over the rules and names of the same node's previous table.</summary>
    internal void CopyFrom(NodeFaults previous)
    {
        previous.Learn();
        foreach (var (address, name) in previous._names)
            _names[address] = name;
        Apply(previous.Rules());
    }

    /// <summary>The traffic of a channel with another node.</summary>
    internal LinkFlow Flow(string peer, string channel) =>
        _flows.GetOrAdd((peer, channel), key => new LinkFlow(Peer(key.Peer), key.Channel));

    /// <summary>Returns the name of the node at an address, or null if it is not known yet.</summary>
    internal string? NameOf(Address address)
    {
        if (address.Host is not { } host || address.Port is not { } port)
            return null;
        Learn();
        return _names.GetValueOrDefault((host, port));
    }

    private void Learn()
    {
        var version = _directory.Version;
        if (Volatile.Read(ref _seenVersion) == version)
            return;
        foreach (var (name, address) in _directory.Addresses)
        {
            if (Address.Parse(address) is { Host: { } host, Port: { } port } && (_names.Count < MaxPeers || _names.ContainsKey((host, port))))
                _names[(host, port)] = name;
        }

        Volatile.Write(ref _seenVersion, version);
    }

    private PeerLink Peer(string name) => _peers.GetOrAdd(name, static name => new PeerLink(name));

    private bool IsSelf(string name) => string.Equals(name, Self, StringComparison.Ordinal);

    private void Notify()
    {
        Interlocked.Exchange(ref _changed, new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously)).SetResult();
        Changed?.Invoke(this, EventArgs.Empty);
    }
}
