using System.Globalization;
using System.Net;
using System.Net.Http.Headers;
using System.Text.Json;
using ActorDist.Cluster.Tls;

namespace ActorDist.Cluster.Membership.Discovery;

/// <summary>
/// Discovers a service's pods through the Kubernetes API, which is more current than DNS. The pod's service account needs permission to
/// list endpointslices.
/// </summary>
/// <param name="api">The API's address.</param>
/// <param name="service">The service's name.</param>
/// <param name="account">The folder of the service account: <c>token</c>, <c>ca.crt</c> and <c>namespace</c>.</param>
internal sealed class KubernetesPeers(Uri api, string service, string account) : IPeerList
{
    /// <summary>The default mount path of a pod's service account.</summary>
    public const string UsualAccount = "/var/run/secrets/kubernetes.io/serviceaccount";

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    /// <summary>Reads the API address from the pod's environment. Returns null outside a pod.</summary>
    public static Uri? Api()
    {
        if (Environment.GetEnvironmentVariable("KUBERNETES_SERVICE_HOST") is not { Length: > 0 } host)
            return null;

        var portText = Environment.GetEnvironmentVariable("KUBERNETES_SERVICE_PORT");
        if (!int.TryParse(portText, NumberStyles.None, CultureInfo.InvariantCulture, out var port))
            port = 443;
        return new UriBuilder(Uri.UriSchemeHttps, host, port).Uri;
    }

    /// <inheritdoc/>
    public async Task<IReadOnlyList<IPAddress>> ReadAsync(CancellationToken cancellation)
    {
        try
        {
            // Read each time: Kubernetes renews the token every hour.
            var token = await ReadAsync("token", cancellation);
            var authority = CertificateReader.ReadAll(await File.ReadAllBytesAsync(Path.Combine(account, "ca.crt"), cancellation));
            using var handler = new SocketsHttpHandler { UseProxy = false };
            handler.SslOptions = TrustAnchors.ClientOptions(PeerCertificates.ServerCheck(() => authority));
            using var http = new HttpClient(handler) { BaseAddress = api, Timeout = Patience };
            http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", token);
            var podNamespace = await ReadAsync("namespace", cancellation);
            var path = $"apis/discovery.k8s.io/v1/namespaces/{Uri.EscapeDataString(podNamespace)}/endpointslices"
                + $"?labelSelector={Uri.EscapeDataString($"kubernetes.io/service-name={service}")}";
            using var answer = await http.GetAsync(path, cancellation);
            if (answer.StatusCode == HttpStatusCode.Forbidden)
                throw new PeerListException("Kubernetes refuses the list (403): let the pod's service account list endpointslices");
            if (!answer.IsSuccessStatusCode)
                throw new PeerListException($"Kubernetes answers {(int)answer.StatusCode} {answer.ReasonPhrase}");
            return Addresses(await answer.Content.ReadAsStringAsync(cancellation));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or HttpRequestException or JsonException
            || (e is OperationCanceledException && !cancellation.IsCancellationRequested))
        {
            throw new PeerListException($"Kubernetes cannot be asked at {api}: {e.GetBaseException().Message}");
        }
    }

    /// <inheritdoc/>
    public override string ToString() => $"kubernetes:{service}";

    private static IReadOnlyList<IPAddress> Addresses(string answer)
    {
        using var document = JsonDocument.Parse(answer);
        // A service without pods has "endpoints": null.
        return
        [
            .. document.RootElement.GetProperty("items").EnumerateArray()
                .Select(slice => slice.TryGetProperty("endpoints", out var endpoints) ? endpoints : default)
                .Where(endpoints => endpoints.ValueKind == JsonValueKind.Array)
                .SelectMany(endpoints => endpoints.EnumerateArray())
                .SelectMany(endpoint => endpoint.GetProperty("addresses").EnumerateArray())
                .Select(address => IPAddress.Parse(address.GetString()!)),
        ];
    }

    private async Task<string> ReadAsync(string file, CancellationToken cancellation) =>
        (await File.ReadAllTextAsync(Path.Combine(account, file), cancellation)).Trim();
}
