using System.Net;
using System.Security.Authentication;
using ActorDist.Cluster.Membership;
using ActorDist.Core.Consensus;
using Akka.Actor;
using Akka.Event;

namespace ActorDist.Cluster.Replicas.Streams;

/// <summary>The ports on which a node accepts replica streams.</summary>
internal sealed class StreamListeners : IDisposable
{
    public StreamListeners(
        IPEndPoint? plain,
        IPEndPoint? secure,
        ReplicaId self,
        ActorSystem system,
        NodeDirectory directory,
        Action<IReadOnlyList<ReadOnlyMemory<byte>>> receive)
    {
        var log = Logging.GetLogger(system, typeof(StreamListener));
        if (secure is not null && system.PeerTls() is { } tls)
            Tls = new StreamListener(secure, connection => StreamTls.Accept(tls, connection, self), receive, log);
        if (plain is not null)
            Plain = new StreamListener(Tls is null ? plain : new IPEndPoint(plain.Address, 0), AdmitPlain, receive, log);

        // With TLS on, accept plain streams only while a member runs an older release. Those send plain streams on loopback and have no
        // fallback.
        Stream AdmitPlain(Stream connection) => Tls is null || directory.Nodes.Any(node => node is { Stream.Length: > 0, TlsStreamPort: 0 })
            ? connection
            : throw new AuthenticationException("it does not use TLS, and no known member runs a release that needs plain streams");
    }

    public StreamListener? Plain { get; }

    public StreamListener? Tls { get; }

    /// <inheritdoc/>
    public void Dispose()
    {
        Plain?.Dispose();
        Tls?.Dispose();
    }
}
