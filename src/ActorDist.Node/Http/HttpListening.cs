using System.Net;
using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using ActorDist.Cluster.Tls;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;

namespace ActorDist.Node.Http;

/// <summary>Where and how the node's Kestrel speaks HTTP.</summary>
public static class HttpListening
{
    /// <summary>Requests under way at once on one HTTP/2 connection; Kestrel's own limit of 100 would make a busy client queue.</summary>
    public const int MaxStreamsPerConnection = 1000;

    private const int StreamWindow = 1024 * 1024;
    private const int ConnectionWindow = 8 * StreamWindow;

    /// <summary>Listens for HTTP/1.1 and, at an endpoint of its own, for HTTP/2 with prior knowledge; in this order.</summary>
    /// <param name="kestrel">The server.</param>
    /// <param name="http">Where HTTP/1.1 is spoken.</param>
    /// <param name="http2">Where HTTP/2 is spoken.</param>
    /// <param name="certificate">Both speak TLS with it; null for none, on loopback.</param>
    public static void ListenHttp(
        this KestrelServerOptions kestrel, IPEndPoint http, IPEndPoint http2, X509Certificate2? certificate = null) =>
        Listen(kestrel, http, http2, certificate is null ? null : listen => listen.UseHttps(certificate));

    /// <summary>Listens with TLS whose certificate may be renewed meanwhile.</summary>
    /// <param name="kestrel">The server.</param>
    /// <param name="http">Where HTTP/1.1 is spoken.</param>
    /// <param name="http2">Where HTTP/2 is spoken.</param>
    /// <param name="certificate">Each handshake gets it with its chain, as it is then; null for none, on loopback.</param>
    public static void ListenHttp(this KestrelServerOptions kestrel, IPEndPoint http, IPEndPoint http2, NodeCertificate? certificate) =>
        Listen(kestrel, http, http2, certificate is null ? null : listen => listen.UseNodeCertificate(certificate));

    /// <summary>Speaks TLS at an endpoint with the node's certificate.</summary>
    internal static void UseNodeCertificate(this ListenOptions listen, NodeCertificate certificate) => listen.UseHttps(new TlsHandshakeCallbackOptions
    {
        OnConnection = _ => ValueTask.FromResult(new SslServerAuthenticationOptions { ServerCertificateContext = certificate.Context }),
    });

    private static void Listen(KestrelServerOptions kestrel, IPEndPoint http, IPEndPoint http2, Action<ListenOptions>? secure)
    {
        kestrel.AddServerHeader = false;
        kestrel.RequestHeaderEncodingSelector = RegisterHeaders.EncodingOf;
        kestrel.Limits.Http2.MaxStreamsPerConnection = MaxStreamsPerConnection;
        // A whole body fits, so no upload waits for the window of its stream, and few for the one that all streams share.
        kestrel.Limits.Http2.InitialStreamWindowSize = StreamWindow;
        kestrel.Limits.Http2.InitialConnectionWindowSize = ConnectionWindow;
        // A browser opens at most six HTTP/1.1 connections to a host, and each dashboard tab holds one. It negotiates HTTP/2 only over TLS.
        ListenAt(http, secure is null ? HttpProtocols.Http1 : HttpProtocols.Http1AndHttp2);
        ListenAt(http2, HttpProtocols.Http2);

        void ListenAt(IPEndPoint endPoint, HttpProtocols protocols) => kestrel.Listen(endPoint, listen =>
        {
            listen.Protocols = protocols;
            secure?.Invoke(listen);
        });
    }
}
