using System.Collections;
using ActorDist.Cluster.Tls;
using ActorDist.Node.Configuration;
using Xunit;

namespace ActorDist.Node.Tests.Provisioning;

/// <summary><c>actordist init --kubernetes</c>. The system tests run its files with the manifest.</summary>
public sealed class KubernetesInitSpec : IDisposable
{
    private readonly TemporaryDirectory _folder = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task One_certificate_names_every_pod_and_the_service_before_and_after_a_renewal()
    {
        string[] names =
        [
            "actordist-0.actordist.shop.svc", "actordist-17.actordist.shop.svc.cluster.local", "actordist-http", "actordist-http.shop",
            "actordist-http.shop.svc", "actordist-http.shop.svc.cluster.local", "scaling.example",
        ];
        await InitAsync("--kubernetes", "shop", "--san", "scaling.example");
        var first = Pod().HttpTls!.Certificate;
        await InitAsync("--renew");
        var renewed = Pod().HttpTls!.Certificate;

        Assert.NotEqual(first.Thumbprint, renewed.Thumbprint, StringComparer.Ordinal);
        Assert.All(names, name => Assert.True(first.MatchesHostname(name) && renewed.MatchesHostname(name), name));
        Assert.False(renewed.MatchesHostname("actordist-0.actordist.other.svc"));
    }

    [Fact]
    public async Task A_new_cluster_has_three_replicas_and_mutual_tls_and_its_secret_lacks_the_ca_key()
    {
        await InitAsync("--kubernetes", "default");
        var files = Directory.GetFiles(_folder["pods.secret"]).Select(Path.GetFileName).Order(StringComparer.Ordinal);
        var permitted = File.ReadLines(_folder["pods.secret/bootstrap-permit"]).Skip(1);
        var tls = Pod().Peers.Tls!;

        Assert.Equal("authority.pem bootstrap-permit node.conf node.key node.pem tokens", string.Join(' ', files));
        Assert.StartsWith("actordist-0 actordist-1 actordist-2 expires=", string.Join(' ', permitted), StringComparison.Ordinal);
        Assert.Equal((3, true, false), (Pod().Config.GetInt("actordist.node.replicas"), tls.AsksClients, tls.TakesAnybody));
    }

    [Fact]
    public async Task Pods_of_an_existing_cluster_keep_its_ca_tokens_settings_and_names_and_get_no_permit()
    {
        await InitAsync("--node", "actordist-0=actordist-0.actordist");
        await File.AppendAllTextAsync(_folder["actordist-0/node.conf"], "actordist.log.level = debug\n", Cancel);
        await InitAsync("--kubernetes", "default");
        var pod = Pod();
        var old = Read(new NodeOptions { Config = _folder["actordist-0/node.conf"] });

        Assert.Null(PeerCertificates.Refusal(old.Peers.Tls!.Certificate.Authority, pod.HttpTls!.Certificate, sent: null));
        Assert.Equal((old.HttpTokens.Own, "debug"), (pod.HttpTokens.Own, pod.Config.GetString("actordist.log.level")));
        Assert.True(pod.HttpTls!.Certificate.MatchesHostname("actordist-0.actordist"));
        Assert.Equal(_folder["pods.secret"], Path.GetDirectoryName(pod.Config.GetString("actordist.node.bootstrap-permit")));
        Assert.False(File.Exists(_folder["pods.secret/bootstrap-permit"]));
    }

    [Theory]
    [InlineData("--kubernetes Shop", "takes a namespace")]
    [InlineData("--kubernetes a.b", "takes a namespace")]
    [InlineData("--kubernetes default --node n1=node1.example", "cannot be combined with --node")]
    [InlineData("--kubernetes default --renew", "cannot be combined with --renew")]
    [InlineData("--kubernetes default", "exists")]
    [InlineData("--node n4=node4.example", "kubectl scale")]
    public async Task A_second_init_that_conflicts_with_the_first_is_rejected(string options, string cause)
    {
        await InitAsync("--kubernetes", "default");
        var (code, _, error) = await InitSpec.RunAsync(["init", "--folder", _folder.Path, .. options.Split(' ')]);
        Assert.Equal(2, code);
        Assert.Contains(cause, error, StringComparison.Ordinal);
    }

    private static NodeSettings Read(NodeOptions options) =>
        NodeSettings.From(HoconLayers.Load(HoconLayers.Shipped, options, new Hashtable()), []);

    private NodeSettings Pod() => Read(new NodeOptions { Config = _folder["pods.secret/node.conf"], Name = "actordist-0" });

    private async Task InitAsync(params string[] options)
    {
        var (code, _, error) = await InitSpec.RunAsync(["init", "--folder", _folder.Path, .. options]);
        Assert.True(code == 0, error);
    }
}
