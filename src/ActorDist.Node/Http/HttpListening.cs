using System.Net;
using System.Net.Security;
using ActorDist.Cluster.Tls;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;

namespace ActorDist.Node.Http;

/// <summary>Configures Kestrel's HTTP listeners.</summary>
internal static class HttpListening
{
    /// <summary>The maximum concurrent requests per HTTP/2 connection. Kestrel's default of 100 would make a busy client queue.</summary>
    public const int MaxStreamsPerConnection = 1000;

    private const int StreamWindow = 1024 * 1024;
    private const int ConnectionWindow = 8 * StreamWindow;

    /// <summary>Enables TLS with the node's current certificate.</summary>
    internal static void UseNodeCertificate(this ListenOptions listen, NodeCertificate certificate) => listen.UseHttps(new TlsHandshakeCallbackOptions
    {
        OnConnection = _ => ValueTask.FromResult(new SslServerAuthenticationOptions { ServerCertificateContext = certificate.Context }),
    });

    /// <summary>Adds an HTTP/1.1 listener and then an HTTP/2 (prior knowledge) listener. Both use TLS if a certificate is given.</summary>
    public static void ListenHttp(this KestrelServerOptions kestrel, IPEndPoint http, IPEndPoint http2, NodeCertificate? certificate = null)
    {
        kestrel.AddServerHeader = false;
        kestrel.RequestHeaderEncodingSelector = RegisterHeaders.EncodingOf;
        kestrel.Limits.Http2.MaxStreamsPerConnection = MaxStreamsPerConnection;
        // The stream window fits a whole body, so uploads rarely wait for flow control.
        kestrel.Limits.Http2.InitialStreamWindowSize = StreamWindow;
        kestrel.Limits.Http2.InitialConnectionWindowSize = ConnectionWindow;
        // A browser opens at most six HTTP/1.1 connections to a host, and each dashboard tab holds one. It negotiates HTTP/2 only over TLS.
        ListenAt(http, certificate is null ? HttpProtocols.Http1 : HttpProtocols.Http1AndHttp2);
        ListenAt(http2, HttpProtocols.Http2);

        void ListenAt(IPEndPoint endPoint, HttpProtocols protocols) => kestrel.Listen(endPoint, listen =>
        {
            listen.Protocols = protocols;
            if (certificate is not null)
                listen.UseNodeCertificate(certificate);
        });
    }
}
