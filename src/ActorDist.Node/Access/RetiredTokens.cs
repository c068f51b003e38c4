using System.Net;
using System.Net.Http.Headers;
using System.Net.Security;
using ActorDist.Cluster.Membership.Discovery;
using ActorDist.Cluster.Tls;
using ActorDist.Faults.Hocon;
using ActorDist.Node.Configuration;

namespace ActorDist.Node.Access;

/// <summary>Keeps an added node from reviving a token. <c>init</c> works offline, so its copy may predate a rotation.</summary>
internal static class RetiredTokens
{
    /// <summary>A starting peer opens its HTTP port within this time after its cluster port.</summary>
    private const int PeerStartMs = 15_000;

    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(1);

    /// <summary>Whether a running cluster can be expected to answer. Before a restore, every node starts on an empty disk.</summary>
    public static bool ExpectsAnswer(NodeSettings settings)
    {
        var peers = settings.Peers;
        var hasPeers = peers.Search is not null || peers.ConfiguredSeeds.Any(seed => !seed.Equals(peers.Self));
        return hasPeers && peers.Tls is not null && !settings.Config.Switch("actordist.registers.await-restore");
    }

    /// <summary>
    /// Repeats <see cref="VerifyAsync"/> while the peers are down or starting, so that the node could not join anyway. If a firewall or
    /// another port hides only their HTTP listeners, no answer will ever come, and the node must still start.
    /// </summary>
    /// <returns>The warning in that case, or else null.</returns>
    public static async Task<string?> WaitForAnswerAsync(NodeSettings settings, CancellationToken cancellation)
    {
        var couldJoinBefore = false;
        var nextCheck = Environment.TickCount64;
        while (await VerifyAsync(settings, cancellation) is { } warning)
        {
            if (Environment.TickCount64 >= nextCheck)
            {
                var couldJoin = await ClusterPorts.IsAnyOpenAsync(settings, cancellation);
                if (couldJoin && couldJoinBefore)
                    return warning;
                couldJoinBefore = couldJoin;
                nextCheck = Environment.TickCount64 + PeerStartMs;
            }

            await Task.Delay(RetryInterval, cancellation);
        }

        return null;
    }

    /// <summary>Asks the configured seeds and the discovered peers whether they accept each token of the token file.</summary>
    /// <returns>A warning if a token could not be verified, or else null.</returns>
    /// <exception cref="SettingException">Every peer that answers rejects one of this node's tokens.</exception>
    public static async Task<string?> VerifyAsync(NodeSettings settings, CancellationToken cancellation)
    {
        var tokens = settings.HttpTokens.InFile;
        var file = settings.Config.GetString("actordist.token-file");
        if (!settings.HttpTokens.HasFile)
            return null;
        if (tokens.Length == 0)
            return Unverified(file, "the file is empty or unreadable");
        if (settings.Peers.Tls is not { } tls)
            return Unverified(file, "they are sent only over TLS");

        var hosts = settings.Peers.ConfiguredSeeds.Where(seed => !seed.Equals(settings.Peers.Self)).Select(seed => seed.Host!).ToList();
        var silence = "no other node answered";
        try
        {
            hosts.AddRange(await DiscoverAsync(settings.Peers.Search, cancellation));
        }
        catch (PeerListException e)
        {
            silence = $"{silence}, and {e.Message}";
        }

        using var handler = new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false };
        handler.SslOptions = TrustAnchors.ClientOptions(PeerCheck(tls, settings.HttpTls));
        using var http = new HttpClient(handler) { Timeout = TimeSpan.FromSeconds(5) };
        var peers = hosts.Distinct(StringComparer.Ordinal).Select(host => new Uri($"https://{host}:{settings.Http.Port}/alive")).ToList();
        string? warning = null;
        foreach (var (index, token) in tokens.Index())
        {
            var answers = await Task.WhenAll(peers.Select(peer => AcceptsAsync(http, peer, token, cancellation)));
            if (answers.Contains(true))
                continue;
            if (answers.Contains(false))
            {
                throw new SettingException(
                    $"The cluster rejects token {index + 1} of {file}. It may have been retired. "
                    + "Copy the file from a running node, or set actordist.node.verify-tokens = off.");
            }

            warning = Unverified(file, silence);
        }

        return warning;
    }

    private static string Unverified(string file, string cause) =>
        $"The tokens in {file} were not verified: {cause}. If the cluster has retired one, copy the file from a running node";

    private static async Task<IEnumerable<string>> DiscoverAsync(PeerSearch? search, CancellationToken cancellation)
    {
        if (search is null)
            return [];
        var addresses = await search.List.ReadAsync(cancellation);
        return addresses.Select(address => new UriBuilder(Uri.UriSchemeHttps, address.ToString()).Host);
    }

    /// <summary>
    /// Discovery returns IP addresses, which certificates rarely name. A certificate from the cluster's CA proves a member without that.
    /// </summary>
    private static RemoteCertificateValidationCallback PeerCheck(TlsSetup tls, NodeCertificate? https)
    {
        var matchesName = PeerCertificates.HttpsCheck(https ?? tls.Certificate);
        return (sender, certificate, chain, errors) => matchesName(sender, certificate, chain, errors)
            || PeerCertificates.Refusal(tls.Certificate.Authority, certificate, chain) is null;
    }

    /// <returns>Null if the peer does not answer.</returns>
    private static async Task<bool?> AcceptsAsync(HttpClient http, Uri peer, string token, CancellationToken cancellation)
    {
        // Test the token with a POST that has no route and so changes nothing. Every release still answers 401 if the token is invalid.
        using var request = new HttpRequestMessage(HttpMethod.Post, peer);
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", token);
        try
        {
            using var response = await http.SendAsync(request, cancellation);

            // A node rejects a foreign host name before it looks at the token.
            if (response.StatusCode == HttpStatusCode.MisdirectedRequest)
                return null;
            return response.StatusCode != HttpStatusCode.Unauthorized;
        }
        catch (Exception e) when (e is HttpRequestException or OperationCanceledException && !cancellation.IsCancellationRequested)
        {
            return null;
        }
    }
}
