using System.Net;
using System.Net.Http.Headers;
using ActorDist.Cluster.Tls;
using ActorDist.Node.Configuration;

namespace ActorDist.Node.Access;

/// <summary>Keeps an added node from reviving a token. <c>init</c> works offline, so its copy may predate a rotation.</summary>
internal static class RetiredTokens
{
    /// <exception cref="SettingException">Every seed that answers rejects one of this node's tokens.</exception>
    public static async Task RejectAsync(NodeSettings settings, CancellationToken cancellation)
    {
        if (settings.Peers.Tls is not { } tls)
            return;
        using var handler = new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false };
        handler.SslOptions = TrustAnchors.ClientOptions(PeerCertificates.ServerCheck(() => tls.Certificate.Authority));
        using var http = new HttpClient(handler) { Timeout = TimeSpan.FromSeconds(5) };
        var seeds = settings.Peers.Seeds.Where(seed => !seed.Equals(settings.Peers.Self))
            .Select(seed => new Uri($"https://{seed.Host}:{settings.Http.Port}/alive"))
            .ToList();
        foreach (var (index, token) in settings.HttpTokens.InFile.Index())
        {
            var answers = await Task.WhenAll(seeds.Select(seed => AcceptsAsync(http, seed, token, cancellation)));
            if (answers.Any(answer => answer is false) && !answers.Any(answer => answer is true))
            {
                throw new SettingException(
                    $"The cluster rejects token {index + 1} of {settings.Config.GetString("actordist.token-file")}. It may have been "
                    + "retired. Copy the file from a running node, or set actordist.node.verify-tokens = off.");
            }
        }
    }

    /// <returns>Null if the seed does not answer.</returns>
    private static async Task<bool?> AcceptsAsync(HttpClient http, Uri seed, string token, CancellationToken cancellation)
    {
        // Test the token with a POST that has no route and so changes nothing. Every release still answers 401 if the token is invalid.
        using var request = new HttpRequestMessage(HttpMethod.Post, seed);
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", token);
        try
        {
            using var response = await http.SendAsync(request, cancellation);
            return response.StatusCode != HttpStatusCode.Unauthorized;
        }
        catch (Exception e) when (e is HttpRequestException or OperationCanceledException && !cancellation.IsCancellationRequested)
        {
            return null;
        }
    }
}
