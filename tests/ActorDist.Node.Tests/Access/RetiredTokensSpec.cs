using System.Collections;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using ActorDist.Cluster.Membership.Discovery;
using ActorDist.Cluster.Tls;
using ActorDist.Node.Access;
using ActorDist.Node.Configuration;
using ActorDist.Node.Hosting;
using ActorDist.Node.Http;
using ActorDist.Node.Tests.Provisioning;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Xunit;

namespace ActorDist.Node.Tests.Access;

/// <summary>An added node asks a running one, whose certificate does not name its IP address.</summary>
public sealed class RetiredTokensSpec : IAsyncDisposable
{
    private readonly TemporaryDirectory _folder = new();
    private WebApplication? _peer;
    private int _requests;
    private volatile bool _isPeerSilent;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask DisposeAsync()
    {
        if (_peer is not null)
            await _peer.DisposeAsync();
        _folder.Dispose();
    }

    [Theory]
    [InlineData("list", "[\"localhost:4053\"]")]
    [InlineData("dns:127.0.0.1", "[]")]
    public async Task A_retired_token_is_refused_and_a_current_one_is_not(string discovery, string seeds)
    {
        await StartPeerAsync("cluster");
        Assert.Null(await RetiredTokens.VerifyAsync(await AddedNodeAsync("current", discovery, seeds), Cancel));

        var stale = await AddedNodeAsync("current\nretired", discovery, seeds);
        var refusal = await Assert.ThrowsAsync<SettingException>(() => RetiredTokens.VerifyAsync(stale, Cancel));
        Assert.Contains("rejects token 2", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_seeds_are_asked_if_discovery_fails()
    {
        await StartPeerAsync("cluster");
        var node = WithBrokenDiscovery(await AddedNodeAsync("retired", "dns:127.0.0.1", "[\"localhost:4053\"]"));
        await Assert.ThrowsAsync<SettingException>(() => RetiredTokens.VerifyAsync(node, Cancel));
    }

    [Fact]
    public async Task A_node_that_finds_no_peer_warns_and_says_why()
    {
        await StartPeerAsync("cluster");
        var node = WithBrokenDiscovery(await AddedNodeAsync("retired", "dns:127.0.0.1", "[]"));
        var warning = await RetiredTokens.VerifyAsync(node, Cancel);
        Assert.Contains("not verified: no other node answered, and the list is unavailable", warning, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_discovered_node_of_another_cluster_gets_no_token()
    {
        await StartPeerAsync("other");
        var warning = await RetiredTokens.VerifyAsync(await AddedNodeAsync("current", "dns:127.0.0.1", "[]"), Cancel);
        Assert.Contains("not verified", warning, StringComparison.Ordinal);
        Assert.Equal(0, _requests);
    }

    [Fact]
    public async Task A_first_start_waits_for_a_silent_peer_and_then_refuses_a_retired_token()
    {
        var start = (await UnverifiedStartupAsync("retired")).WithVerifiedTokensAsync(Cancel);
        await AnswerAfterRetriesAsync(start);
        await Assert.ThrowsAsync<SettingException>(() => start.WaitAsync(Eventually.Patience, Cancel));
    }

    [Fact]
    public async Task A_first_start_continues_once_a_peer_accepts_the_token()
    {
        var start = (await UnverifiedStartupAsync("current")).WithVerifiedTokensAsync(Cancel);
        await AnswerAfterRetriesAsync(start);
        Assert.Null((await start.WaitAsync(Eventually.Patience, Cancel)).TokenWarning);
    }

    [Fact]
    public async Task A_node_that_awaits_a_restore_does_not_wait_for_the_lost_cluster()
    {
        var startup = await UnverifiedStartupAsync("current", "actordist.registers.await-restore=on");
        Assert.NotNull((await startup.WithVerifiedTokensAsync(Cancel).WaitAsync(Eventually.Patience, Cancel)).TokenWarning);
    }

    [Fact]
    [FullTier]
    public async Task A_node_that_reaches_only_the_cluster_port_of_its_peer_starts_with_a_warning()
    {
        using var clusterPort = new TcpListener(IPAddress.Loopback, port: 0);
        clusterPort.Start();
        var port = ((IPEndPoint)clusterPort.LocalEndpoint).Port;
        var startup = await UnverifiedStartupAsync("current");
        var peers = startup.Settings.Peers with { Search = startup.Settings.Peers.Search! with { HelloPort = port } };
        startup = startup with { Settings = startup.Settings with { Peers = peers } };

        var started = await startup.WithVerifiedTokensAsync(Cancel).WaitAsync(TimeSpan.FromMinutes(2), Cancel);

        Assert.Contains("were not verified", started.TokenWarning, StringComparison.Ordinal);
    }

    private async Task<NodeStartup> UnverifiedStartupAsync(string token, params string[] settings)
    {
        _isPeerSilent = true;
        await StartPeerAsync("cluster");
        string[] overrides = ["akka.cluster.seed-nodes=[]", "actordist.node.verify-tokens=on", .. settings];
        var options = await OptionsAsync(token, "dns:127.0.0.1", overrides);
        return await NodeStartup.ReadAsync(options, Cancel);
    }

    private async Task AnswerAfterRetriesAsync(Task start)
    {
        await Eventually.HoldsAsync(() => Volatile.Read(ref _requests) >= 3 || start.IsCompleted);
        Assert.False(start.IsCompleted);
        _isPeerSilent = false;
    }

    private static NodeSettings WithBrokenDiscovery(NodeSettings node) =>
        node with { Peers = node.Peers with { Search = new PeerSearch(new BrokenList(), 4054, AddressFamily.InterNetwork, 3) } };

    private async Task StartPeerAsync(string cluster)
    {
        foreach (var folder in (string[])["cluster", "other"])
            Assert.Equal(0, (await InitSpec.RunAsync("init", "--folder", _folder[folder], "--node", "n2=node2.example")).Code);

        var pem = await File.ReadAllTextAsync(_folder[$"{cluster}/authority/authority.pem"], Cancel);
        var key = await File.ReadAllTextAsync(_folder[$"{cluster}/authority/authority.key"], Cancel);
        using var authority = ClusterAuthority.Read(pem, key);
        var issued = authority.Issue("n1", ["node1.example"], DateTimeOffset.UtcNow, TimeSpan.FromDays(1));
        var certificate = TlsCertificates.Usable(X509Certificate2.CreateFromPem(issued.Certificate, issued.Key));
        _peer = LoopbackServer.Create(kestrel => kestrel.Listen(LoopbackServer.Free, listen => listen.UseHttps(certificate))).Build();
        _peer.Use((http, next) =>
        {
            Interlocked.Increment(ref _requests);
            if (!_isPeerSilent)
                return next(http);
            http.Abort();
            return Task.CompletedTask;
        });
        _peer.UseTokenGuard(AccessTokens.Of("current"));
        await _peer.StartAsync(Cancel);
    }

    private async Task<NodeSettings> AddedNodeAsync(string tokens, string discovery, string seeds)
    {
        var options = await OptionsAsync(tokens, discovery, [$"akka.cluster.seed-nodes={seeds}"]);
        return NodeSettings.From(HoconLayers.Load(HoconLayers.Shipped, options, new Hashtable()), []);
    }

    private async Task<NodeOptions> OptionsAsync(string tokens, string discovery, string[] overrides)
    {
        await File.WriteAllTextAsync(_folder["cluster/n2/tokens"], tokens, Cancel);
        return new NodeOptions
        {
            Config = _folder["cluster/n2/node.conf"],
            Http = new Uri(_peer!.Urls.First()).Port,
            Discovery = discovery,
            Overrides = overrides,
        };
    }

    private sealed class BrokenList : IPeerList
    {
        public Task<IReadOnlyList<IPAddress>> ReadAsync(CancellationToken cancellation) =>
            Task.FromException<IReadOnlyList<IPAddress>>(new PeerListException("the list is unavailable"));
    }
}
