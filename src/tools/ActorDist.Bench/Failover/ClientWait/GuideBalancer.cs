using System.Text;
using ActorDist.Client;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Failover.ClientWait;

/// <summary>HAProxy with the configuration from the deployment guide, and a plain HTTP client behind it.</summary>
internal sealed class GuideBalancer(string folder) : OwnedProcess(folder, "haproxy"), IDisposable
{
    public const string Program = "/usr/sbin/haproxy";
    public const string HowToInstall = $"There is no {Program}. To measure through it: apt-get install haproxy";

    private static readonly Uri Frontend = new("http://127.0.0.1:8080/");
    private static readonly TimeSpan AttemptTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan RetryPause = TimeSpan.FromMilliseconds(100);

    private readonly SingleRequests _http = new(new SocketsHttpHandler { UseProxy = false });
    private readonly string _settingsFile = Path.Combine(folder, "haproxy.cfg");
    private readonly LabCredentials.Files _credentials = LabCredentials.Write(folder, "haproxy", NodeSpec.Loopback);
    private string _token = "";

    /// <summary>A test keeps these settings equal to those in docs/operate/deploy.md.</summary>
    public static string ReadSettings()
    {
        using var settings = new StreamReader(typeof(GuideBalancer).Assembly.GetManifestResourceStream("haproxy.cfg")!);
        return settings.ReadToEnd();
    }

    /// <summary>Changes only the addresses and the path of the CA's certificate.</summary>
    public void Start(IEnumerable<NodeSpec> nodes)
    {
        var settings = new StringBuilder(ReadSettings()).Replace("/etc/haproxy/authority.pem", _credentials.Authority);
        foreach (var node in nodes)
            settings.Replace($"node{node.Number}.example:8081", node.Http.Authority);

        File.WriteAllText(_settingsFile, settings.ToString());
        _token = File.ReadAllText(_credentials.Tokens).Trim();
        Launch(Program, ["-db", "-f", _settingsFile], [Frontend.Port]);
    }

    /// <summary>Repeats a PUT after each error, with the same idempotency key if it has one.</summary>
    public async Task PutAsync(string route, string body, string? key, CancellationToken cancellation)
    {
        while (true)
        {
            using var request = new HttpRequestMessage(HttpMethod.Put, new Uri(Frontend, route)) { Content = new StringContent(body) };
            request.Headers.Add("Authorization", $"Bearer {_token}");
            if (key is not null)
                request.Headers.Add(CallKey.Header, key);

            var reply = await _http.SendAsync(request, AttemptTimeout, cancellation);
            if (reply.IsDone)
                return;

            if (reply.Outcome == Outcome.Decided)
                throw new ClusterException($"PUT {route} through HAProxy was rejected: {reply.Error}");

            await Task.Delay(RetryPause, cancellation);
        }
    }

    public void Dispose() => _http.Dispose();
}
