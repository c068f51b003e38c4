using System.Net;
using System.Security.Cryptography.X509Certificates;
using ActorDist.Cluster.Membership.Discovery;
using ActorDist.Cluster.Tls;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using Xunit;

namespace ActorDist.Node.Tests.Discovery;

/// <summary>Tests peer discovery against a fake Kubernetes API: an HTTPS server that replies in the documented format.</summary>
public sealed class KubernetesPeersSpec : IAsyncLifetime
{
    private readonly string _account = Directory.CreateTempSubdirectory("actordist-tests-").FullName;
    private readonly List<string> _asked = [];
    private WebApplication? _api;
    private int _status = StatusCodes.Status200OK;

    private string _answer = """
        {"kind":"EndpointSliceList","apiVersion":"discovery.k8s.io/v1","metadata":{},"items":[
          {"addressType":"IPv4","endpoints":[
            {"addresses":["10.1.0.5"],"conditions":{"ready":true},"hostname":"actordist-0"},
            {"addresses":["10.1.0.9"],"conditions":{"ready":false},"hostname":"actordist-1"}]},
          {"addressType":"IPv6","endpoints":[{"addresses":["fd00::5"]}]},
          {"addressType":"IPv4","endpoints":null}]}
        """;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        using var authority = ClusterAuthority.Create("kubernetes", DateTimeOffset.UtcNow, TimeSpan.FromDays(1));
        var (certificate, key) = authority.Issue("api", ["127.0.0.1"], DateTimeOffset.UtcNow, TimeSpan.FromDays(1));
        await File.WriteAllTextAsync(Path.Combine(_account, "ca.crt"), authority.CertificatePem, Cancel);
        await File.WriteAllTextAsync(Path.Combine(_account, "token"), "s3cret\n", Cancel);
        await File.WriteAllTextAsync(Path.Combine(_account, "namespace"), "scaling", Cancel);
        var served = TlsCertificates.Usable(X509Certificate2.CreateFromPem(certificate, key));
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseKestrelHttpsConfiguration().ConfigureKestrel(kestrel =>
            kestrel.Listen(IPAddress.Loopback, 0, listen => listen.UseHttps(served)));
        _api = builder.Build();
        _api.Run(http =>
        {
            _asked.Add($"{http.Request.Headers.Authorization} {http.Request.Path} {http.Request.Query["labelSelector"]}");
            http.Response.StatusCode = _status;
            return http.Response.WriteAsync(_answer);
        });
        await _api.StartAsync(Cancel);
    }

    public async ValueTask DisposeAsync()
    {
        await _api!.DisposeAsync();
        Directory.Delete(_account, recursive: true);
    }

    [Fact]
    public async Task Should_list_the_pods_behind_a_service_ready_or_not()
    {
        Assert.Equal("10.1.0.5 10.1.0.9 fd00::5", string.Join(' ', await Peers().ReadAsync(Cancel)));
        Assert.Equal(["Bearer s3cret /apis/discovery.k8s.io/v1/namespaces/scaling/endpointslices kubernetes.io/service-name=actordist"], _asked);
    }

    [Fact]
    public async Task A_failed_pod_listing_reports_its_cause()
    {
        _status = StatusCodes.Status403Forbidden;
        Assert.Contains("service account", (await Assert.ThrowsAsync<PeerListException>(() => Peers().ReadAsync(Cancel))).Message, StringComparison.Ordinal);
        (_status, _answer) = (StatusCodes.Status200OK, "<html>");
        Assert.Contains("cannot be asked", (await Assert.ThrowsAsync<PeerListException>(() => Peers().ReadAsync(Cancel))).Message, StringComparison.Ordinal);
        // Trust a CA that did not issue the server's certificate.
        using var other = ClusterAuthority.Create("other", DateTimeOffset.UtcNow, TimeSpan.FromDays(1));
        await File.WriteAllTextAsync(Path.Combine(_account, "ca.crt"), other.CertificatePem, Cancel);
        Assert.Contains("certificate", (await Assert.ThrowsAsync<PeerListException>(() => Peers().ReadAsync(Cancel))).Message, StringComparison.Ordinal);
    }

    private KubernetesPeers Peers() => new(new Uri(_api!.Urls.First()), "actordist", _account);
}
