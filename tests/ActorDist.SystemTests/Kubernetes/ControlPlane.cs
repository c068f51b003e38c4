using System.Net.Http.Headers;
using System.Security.Cryptography;
using ActorDist.Harness.Processes;
using Xunit;

namespace ActorDist.SystemTests.Kubernetes;

/// <summary>A real etcd, API server and controller manager in the hub of a <see cref="PodNetwork"/>. It writes HOME/kubeconfig.</summary>
internal sealed class ControlPlane(string home, PodNetwork network) : IAsyncDisposable
{
    public const int Port = 6443;

    private static readonly string Url = $"https://{PodNetwork.HubAddress}:{Port}";

    private readonly string _token = RandomNumberGenerator.GetHexString(32);
    private readonly List<Daemon> _daemons = [];
    private HttpClient? _api;

    /// <summary>The programs that must be on the PATH.</summary>
    public static IReadOnlyList<string> Programs { get; } = ["etcd", "kube-apiserver", "kube-controller-manager", "kubectl"];

    /// <summary>The API server's certificate and its CA.</summary>
    public string Authority { get; } = Path.Combine(home, "apiserver.crt");

    /// <summary>A client with an administrator's token.</summary>
    public HttpClient Api => _api!;

    public async Task StartAsync(CancellationToken cancellation)
    {
        using var key = RSA.Create(2048);
        await File.WriteAllTextAsync(Path.Combine(home, "accounts.key"), key.ExportRSAPrivateKeyPem(), cancellation);
        await File.WriteAllTextAsync(Path.Combine(home, "users.csv"), $"{_token},admin,1,system:masters\n", cancellation);
        await File.WriteAllTextAsync(Path.Combine(home, "kubeconfig"), KubeConfig(), cancellation);

        Start("etcd", $"--data-dir={home}/etcd-data", "--unsafe-no-fsync", "--listen-client-urls=http://127.0.0.1:2379",
            "--advertise-client-urls=http://127.0.0.1:2379");
        var server = Start(
            "kube-apiserver", "--etcd-servers=http://127.0.0.1:2379", $"--cert-dir={home}", $"--secure-port={Port}",
            $"--advertise-address={PodNetwork.HubAddress}", "--service-cluster-ip-range=10.96.0.0/24", "--authorization-mode=RBAC",
            $"--token-auth-file={home}/users.csv", "--service-account-issuer=https://kubernetes.default.svc",
            $"--service-account-key-file={home}/accounts.key", $"--service-account-signing-key-file={home}/accounts.key");

        // The server writes its key after its certificate.
        await Eventually.HoldsAsync(() => File.Exists(Path.Combine(home, "apiserver.key")), LogOfServer, KubernetesTest.Patience);
        _api = network.CreateClient(Authority);
        _api.BaseAddress = new Uri(Url);
        _api.Timeout = KubernetesTest.Patience;
        _api.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", _token);
        await Eventually.HoldsAsync(() => ExistsAsync("/readyz"), LogOfServer, KubernetesTest.Patience);

        Start("kube-controller-manager", $"--kubeconfig={home}/kubeconfig", "--leader-elect=false", "--secure-port=0",
            "--controllers=statefulset,disruption,endpointslice,serviceaccount,pvc-protection");
        await Eventually.HoldsAsync(
            () => ExistsAsync("/api/v1/namespaces/default/serviceaccounts/default"), "the controllers run", KubernetesTest.Patience);

        string LogOfServer() => $"the API server starts:\n{string.Join('\n', server.LogTail(10))}";
    }

    public async ValueTask DisposeAsync()
    {
        _api?.Dispose();
        foreach (var daemon in Enumerable.Reverse(_daemons))
            await daemon.EndAsync(TimeSpan.Zero, CancellationToken.None);
    }

    private async Task<bool> ExistsAsync(string path)
    {
        using var response = await Api.GetAsync(path, TestContext.Current.CancellationToken);
        return response.IsSuccessStatusCode;
    }

    private string KubeConfig() => $$$"""
        apiVersion: v1
        kind: Config
        current-context: test
        contexts: [{name: test, context: {cluster: test, user: admin}}]
        clusters: [{name: test, cluster: {server: "{{{Url}}}", certificate-authority: "{{{Authority}}}"}}]
        users: [{name: admin, user: {token: "{{{_token}}}"}}]
        """;

    private Daemon Start(string program, params string[] arguments)
    {
        var daemon = new Daemon(Path.Combine(home, program), program);
        _daemons.Add(daemon);
        daemon.Start([.. network.InHub, program, .. arguments]);
        return daemon;
    }

    private sealed class Daemon(string folder, string name) : OwnedProcess(folder, name)
    {
        public void Start(string[] command) => Launch("/usr/bin/env", command, ports: []);
    }
}
