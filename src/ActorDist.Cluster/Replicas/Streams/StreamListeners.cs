using System.Net;
using ActorDist.Core.Consensus;
using Akka.Actor;
using Akka.Event;

namespace ActorDist.Cluster.Replicas.Streams;

/// <summary>The port on which a node accepts replica streams. With TLS, there is no plain one.</summary>
internal sealed class StreamListeners : IDisposable
{
    public StreamListeners(
        IPEndPoint? plain,
        IPEndPoint? secure,
        ReplicaId self,
        ActorSystem system,
        Action<IReadOnlyList<ReadOnlyMemory<byte>>> receive)
    {
        var log = Logging.GetLogger(system, typeof(StreamListener));
        if (secure is not null && system.PeerTls() is { } tls)
            Tls = new StreamListener(secure, connection => StreamTls.Accept(tls, connection, self), receive, log);
        else if (plain is not null)
            Plain = new StreamListener(plain, connection => connection, receive, log);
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
