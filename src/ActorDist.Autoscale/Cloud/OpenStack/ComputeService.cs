using System.Net;
using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.Json.Nodes;
using ActorDist.Cluster.Tls;

namespace ActorDist.Autoscale.Cloud.OpenStack;

/// <summary>Sends requests to Nova, each with a token and the microversion.</summary>
internal sealed class ComputeService : IDisposable
{
    private const int MostReplyBytes = 32 * 1024 * 1024;

    private readonly HttpClient _http;
    private readonly KeystoneSession _session;
    private readonly OpenStackSettings _settings;
    private readonly CloudTraffic _traffic;

    public ComputeService(CloudSettings cloud, OpenStackSettings settings, CloudTraffic traffic, TimeProvider time)
    {
        _settings = settings;
        _traffic = traffic;
        var handler = new SocketsHttpHandler
        {
            // Following a redirect could leak the token to another host.
            AllowAutoRedirect = false,
            ConnectTimeout = cloud.Timeout,
            MaxConnectionsPerServer = cloud.MaxConnections,
            PooledConnectionLifetime = TimeSpan.FromMinutes(5),
            UseProxy = !settings.AuthUrl.IsLoopback,
        };
        if (settings.Authorities is { } authorities)
        {
            handler.SslOptions.CertificateChainPolicy = new X509ChainPolicy { RevocationMode = X509RevocationMode.NoCheck, DisableCertificateDownloads = true };
            handler.SslOptions.RemoteCertificateValidationCallback = (_, certificate, chain, errors) =>
                (errors & ~SslPolicyErrors.RemoteCertificateChainErrors) == SslPolicyErrors.None
                && PeerCertificates.Refusal(authorities, certificate, chain) is null;
        }

        _http = new HttpClient(handler) { Timeout = Timeout.InfiniteTimeSpan, MaxResponseContentBufferSize = MostReplyBytes };
        _session = new KeystoneSession(settings, _http, time);
    }

    /// <summary>Creates a JSON body with a Content-Length, because some proxies in front of OpenStack reject chunked requests.</summary>
    public static StringContent Body(JsonObject body) => new(body.ToJsonString(), Encoding.UTF8, "application/json");

    /// <summary>Sends a request with the configured microversion.</summary>
    public Task<HttpResponseMessage> SendAsync(HttpMethod method, string route, JsonObject? body, CancellationToken cancellation) =>
        SendAsync(method, route, body, _settings.Microversion, cancellation);

    /// <summary>Sends a request to a route relative to the compute endpoint. After a 401, retries once with a new token.</summary>
    /// <exception cref="KeystoneException">No token could be obtained. The request had no effect.</exception>
    public async Task<HttpResponseMessage> SendAsync(
        HttpMethod method, string route, JsonObject? body, string microversion, CancellationToken cancellation)
    {
        ComputeAccess? refused = null;
        while (true)
        {
            var access = await _session.EnterAsync(refused, cancellation);
            using var message = new HttpRequestMessage(method, new Uri(access.Endpoint, route)) { Content = body is null ? null : Body(body) };
            message.Headers.Add("X-Auth-Token", access.Token);
            message.Headers.Add("OpenStack-API-Version", $"compute {microversion}");
            message.Headers.Add("Accept", "application/json");
            CloudErrors.PreventResend(message);
            _traffic.Count();
            var reply = await _http.SendAsync(message, cancellation);
            if (reply.StatusCode != HttpStatusCode.Unauthorized || refused is not null)
                return reply;
            reply.Dispose();
            refused = access;
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _session.Dispose();
        _http.Dispose();
    }
}
