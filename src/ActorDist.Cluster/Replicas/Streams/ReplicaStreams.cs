using System.Net;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Tls;
using ActorDist.Core.Consensus;
using Akka.Actor;
using Google.Protobuf;

namespace ActorDist.Cluster.Replicas.Streams;

/// <summary>
/// One store's TCP connections to the other replicas, opened on first use. The engine writes frames directly and a dedicated thread reads
/// them, so they pass through no mailbox. Not thread-safe.
/// </summary>
internal sealed class ReplicaStreams(NodeDirectory directory, TlsSetup? tls, ReplicaStreamStatus status) : IReplicaStreams
{
    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(3);

    /// <summary>The value is null if the peer offers no stream that this node can use.</summary>
    private readonly Dictionary<ReplicaId, Peer?> _peers = [];

    private Dictionary<ReplicaId, NodeDescription> _nodes = [];
    private long _version = -1;
    private bool _isDisposed;

    /// <inheritdoc/>
    public bool IsConnected(ReplicaId to)
    {
        if (_version != directory.Version && !_isDisposed)
        {
            _version = directory.Version;
            Update(ReplicaNodes.ByDisk(directory.Nodes));
        }

        if (!_peers.TryGetValue(to, out var peer) && _nodes.TryGetValue(to, out var node))
            _peers[to] = peer = Open(to, node);
        return peer is { Stream.IsConnected: true };
    }

    /// <inheritdoc/>
    public void Send(ReplicaId to, IMessage frame) => _peers.GetValueOrDefault(to)?.Stream.Send(frame);

    /// <inheritdoc/>
    public void Dispose()
    {
        _isDisposed = true;
        Update([]);
    }

    /// <summary>Closes the streams to nodes that have left or restarted.</summary>
    private void Update(Dictionary<ReplicaId, NodeDescription> nodes)
    {
        foreach (var (id, node) in _nodes)
        {
            if (nodes.GetValueOrDefault(id) != node && _peers.Remove(id, out var peer) && peer is not null)
            {
                status.Remove(peer.Status);
                peer.Stream.Dispose();
            }
        }

        _nodes = nodes;
    }

    private Peer? Open(ReplicaId id, NodeDescription node)
    {
        if (tls is null)
            return IPEndPoint.TryParse(node.Stream, out var plain) ? Start(node.Stream, token => StreamSockets.ConnectAsync(plain, token)) : null;
        var (host, port) = (Address.Parse(node.Address).Host!, node.TlsStreamPort);
        return port > 0
            ? Start($"{host}:{port}", token => StreamTls.ConnectAsync(tls, new DnsEndPoint(host.Trim('[', ']'), port), id, token))
            : null;

        Peer Start(string address, Func<CancellationToken, Task<Stream>> connect)
        {
            var entry = status.Add(node, address);
            // Check the membership before every connection attempt. An idle store does not call Update, and would keep dialing a former
            // member.
            var stream = new PeerStream(
                token => directory.Nodes.Contains(node) ? connect(token) : throw new IOException("the node has left the cluster"),
                ConnectTimeout,
                error => status.Report(entry, error));
            return new Peer(stream, entry);
        }
    }

    private sealed record Peer(PeerStream Stream, ReplicaStreamStatus.Entry Status);
}
