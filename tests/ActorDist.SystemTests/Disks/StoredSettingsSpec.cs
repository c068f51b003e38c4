using System.Net;
using System.Security.Cryptography.X509Certificates;
using ActorDist.Testbed.Processes;
using ActorDist.Testing.Release;
using Xunit;

namespace ActorDist.SystemTests.Disks;

/// <summary>A node starts with the node.conf that each release's <c>actordist init</c> wrote. 786902d had no such command.</summary>
[FullTier]
public sealed class StoredSettingsSpec : IDisposable
{
    private const string Program = "artifacts/bin/ActorDist.Node/release/actordist";

    private readonly TemporaryDirectory _home = new();
    private readonly NodeSpec _ports = NodeSpec.WithFreePorts(1);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _home.Dispose();

    [Theory]
    [InlineData("be13fe2")]
    [InlineData("1d6f1c0a")]
    [InlineData("fd468a0a")]
    [InlineData("346c75ae")]
    [InlineData("86934b94")]
    [InlineData("7260e2fc")]
    [InlineData("62a6f627")]
    public async Task A_generated_settings_file_starts_a_node_with_its_certificate_and_token(string release)
    {
        // Today's init supplies the certificates and the token, which a recording would have to publish and which would expire.
        var init = await Script.RunAsync(Program, _home.Path, "init", "--folder", _home["cluster"], "--node", "n1=127.0.0.1");
        Assert.True(init.ExitCode == 0, $"{init}");
        File.Delete(FileOf("node.conf"));
        File.Delete(FileOf("bootstrap-permit"));
        await Recordings.UnpackAsync($"settings-by-{release}.tgz", FileOf(""));

        if (File.Exists(FileOf("bootstrap-permit")))
        {
            await PostponeExpiryAsync(FileOf("bootstrap-permit"));
        }
        else
        {
            // The first releases wrote no permit, so a new cluster from their files takes the default one.
            Directory.CreateDirectory(FileOf("data"));
            await File.WriteAllTextAsync(FileOf("data/bootstrap-permit"), "", Cancellation);
        }

        using var node = Script.Start(Program, _home.Path, ["--config", FileOf("node.conf"), .. PortOptions()]);
        using var http = NewClient();
        await Eventually.HoldsAsync(async () => node.HasEnded || await IsReadyAsync(http), "the node is ready");
        if (node.HasEnded)
            Assert.Fail($"{await node.EndAsync()}");

        Assert.Equal(HttpStatusCode.Unauthorized, await ScaleAsync(http));
        http.DefaultRequestHeaders.Authorization = new("Bearer", (await File.ReadAllTextAsync(FileOf("tokens"), Cancellation)).Trim());
        Assert.Equal(HttpStatusCode.OK, await ScaleAsync(http));
        Assert.Equal(HttpStatusCode.OK, await ScaleAsync(http));
        var state = await http.GetStringAsync(new Uri("v1.0/acme/groups/web/state", UriKind.Relative), Cancellation);
        Assert.Contains("\"desiredCapacity\":2", state, StringComparison.Ordinal);
        Assert.True(File.Exists(FileOf("data/identity")));

        node.Identity.Send(Signal.Kill);
        await node.EndAsync();
    }

    /// <summary>A permit expires a week after its recording. Changing only the year keeps the release's format.</summary>
    private static async Task PostponeExpiryAsync(string permit)
    {
        const string prefix = "expires=";
        var lines = await File.ReadAllLinesAsync(permit, Cancellation);
        var postponed = lines.Select(line => line.StartsWith(prefix, StringComparison.Ordinal)
            ? $"{prefix}2400{line[line.IndexOf('-', StringComparison.Ordinal)..]}"
            : line);
        await File.WriteAllLinesAsync(permit, postponed, Cancellation);
    }

    private static async Task<bool> IsReadyAsync(HttpClient http)
    {
        try
        {
            using var response = await http.GetAsync(new Uri("ready", UriKind.Relative), Cancellation);
            return response.IsSuccessStatusCode;
        }
        catch (HttpRequestException e) when (e.HttpRequestError == HttpRequestError.ConnectionError)
        {
            return false;
        }
    }

    private static async Task<HttpStatusCode> ScaleAsync(HttpClient http)
    {
        using var body = new StringContent("""{"groupId":"acme/web","change":2}""");
        using var response = await http.PutAsync(new Uri("v1/requests/r-1", UriKind.Relative), body, Cancellation);
        return response.StatusCode;
    }

    private string FileOf(string name) => Path.Combine(_home["cluster"], "n1", name);

    /// <summary>The file's own ports may be in use on this machine.</summary>
    private string[] PortOptions() =>
    [
        "--port", $"{_ports.Port}", "--seed", _ports.Address, "--http", $"{_ports.HttpPort}", "--http2", "0", "--pbm", "0",
        "--set", "actordist.takeover.hello-port=0", "--set", "actordist.registers.stream-port=0",
    ];

    private HttpClient NewClient()
    {
        var trust = new X509ChainPolicy { TrustMode = X509ChainTrustMode.CustomRootTrust, RevocationMode = X509RevocationMode.NoCheck };
        trust.CustomTrustStore.ImportFromPemFile(FileOf("authority.pem"));
        var handler = new SocketsHttpHandler { SslOptions = { CertificateChainPolicy = trust } };
        return new HttpClient(handler) { BaseAddress = (_ports with { Tls = true }).Http };
    }
}
