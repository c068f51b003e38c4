using System.Buffers.Binary;
using System.Net;
using System.Net.Security;
using System.Security.Authentication;
using ActorDist.Cluster.Tls;
using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Replicas.Streams;

/// <summary>
/// The mutual TLS handshake of a replica stream, with the certificate and trust settings of Akka.Remote. Afterwards the listener sends its
/// replica ID. That confirms that it accepted the client's certificate, which TLS 1.3 does not, and that NAT led to the right node.
/// </summary>
internal static class StreamTls
{
    private const int GreetingBytes = 2 * sizeof(ulong);

    /// <exception cref="AuthenticationException">One side rejected the other.</exception>
    public static async Task<Stream> ConnectAsync(TlsSetup tls, DnsEndPoint peer, ReplicaId expected, CancellationToken cancellation)
    {
        var stream = new SslStream(await StreamSockets.ConnectAsync(peer, cancellation));
        string? refusal = null;
        try
        {
            await stream.AuthenticateAsClientAsync(
                new SslClientAuthenticationOptions
                {
                    TargetHost = peer.Host,
                    ClientCertificateContext = tls.Certificate.Context,
                    // Disable session resumption, which would keep using the certificates from before a renewal.
                    AllowTlsResume = false,
                    CertificateChainPolicy = TrustAnchors.Offline(),
                    RemoteCertificateValidationCallback = (_, certificate, chain, errors) =>
                        (refusal = tls.Refusal(certificate, chain, errors, tls.ChecksNames)) is null,
                },
                cancellation);
            refusal = "it closed the connection after the TLS handshake, so it may have rejected this node's certificate (see its log)";
            var greeting = new byte[GreetingBytes];
            await stream.ReadExactlyAsync(greeting, cancellation);
            refusal = null;
            return greeting.AsSpan().SequenceEqual(Greeting(expected))
                ? stream
                : throw new AuthenticationException("a different node answers at this address");
        }
        catch (Exception e)
        {
            await stream.DisposeAsync();
            if (refusal is null || e is OperationCanceledException)
                throw;
            throw new AuthenticationException(refusal, e);
        }
    }

    /// <summary>Blocks on purpose. After one asynchronous call, .NET would route every later read of the socket through its epoll thread.</summary>
    /// <exception cref="AuthenticationException">The client was rejected.</exception>
    public static Stream Accept(TlsSetup tls, Stream connection, ReplicaId self)
    {
        var stream = new SslStream(connection);
        string? refusal = null;
        try
        {
            stream.AuthenticateAsServer(new SslServerAuthenticationOptions
            {
                ServerCertificateContext = tls.Certificate.Context,
                ClientCertificateRequired = true,
                AllowTlsResume = false,
                CertificateChainPolicy = TrustAnchors.Offline(),
                RemoteCertificateValidationCallback = (_, certificate, chain, errors) =>
                    (refusal = tls.Refusal(certificate, chain, errors, checksNames: false)) is null,
            });
            stream.Write(Greeting(self));
            return stream;
        }
        catch (Exception e)
        {
            stream.Dispose();
            if (e is IOException or ObjectDisposedException && refusal is null)
                throw;
            // Report every error as a failed handshake, so that an unauthenticated client cannot cause an unhandled exception and end the
            // process.
            throw new AuthenticationException(refusal ?? e.Message, e);
        }
    }

    private static byte[] Greeting(ReplicaId replica)
    {
        var bytes = new byte[GreetingBytes];
        BinaryPrimitives.WriteUInt128BigEndian(bytes, new UInt128(replica.High, replica.Low));
        return bytes;
    }
}
