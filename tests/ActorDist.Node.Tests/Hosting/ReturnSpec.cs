using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json;
using ActorDist.Cluster.Membership.Joining;
using ActorDist.Core.Lifecycle;
using ActorDist.Node.Capabilities;
using Akka.Actor;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace ActorDist.Node.Tests.Hosting;

/// <summary>A return is no cold start. These tests run alone, because a node's metrics cover the whole process.</summary>
[Slow]
[Collection(typeof(ReturnSpec))]
[CollectionDefinition(DisableParallelization = true)]
public sealed class ReturnSpec : IDisposable
{
    private readonly TemporaryDirectory _files = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _files.Dispose();

    [Fact]
    public async Task A_return_keeps_the_certificate_and_survives_an_empty_token_file()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var certificate = new CertificateRequest("CN=127.0.0.1", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(90));
        await File.WriteAllTextAsync(_files["node.pem"], $"{certificate.ExportCertificatePem()}\n{key.ExportPkcs8PrivateKeyPem()}", Cancel);
        await File.WriteAllTextAsync(_files["tokens"], "secret", Cancel);
        await using var node = new RunningNode
        {
            Overrides = [Setting("actordist.tls.certificate", _files["node.pem"]), Setting("actordist.token-file", _files["tokens"])],
        };
        await node.InitializeAsync();

        await File.WriteAllTextAsync(_files["node.pem"], "", Cancel);
        await File.WriteAllTextAsync(_files["tokens"], "", Cancel);
        await IsBackAsync(node, CutOff(node));

        var settings = node.Services.GetRequiredService<NodeFoundation>().Settings;
        Assert.Equal(certificate.Thumbprint, settings.Certificates["peers"].Certificate.Thumbprint);
        await File.WriteAllTextAsync(_files["tokens"], "renewed", Cancel);
        await Eventually.HoldsAsync(() => settings.HttpTokens.Accept("renewed"), "the node still reloads its tokens");
    }

    [Fact]
    public async Task A_return_that_finds_its_port_taken_answers_clients_while_it_retries_and_is_counted_once()
    {
        await using var node = new RunningNode();
        await node.InitializeAsync();
        Assert.Matches(Returns(0), await node.Http.GetStringAsync("/metrics", Cancel));

        // The port is taken after the node's own check, so the first attempt fails while it starts. The next ones fail at that check.
        using var intruder = new TcpListener(IPAddress.Loopback, node.Port);
        node.BeforeStart = () =>
        {
            node.BeforeStart = null;
            intruder.Start();
        };
        using var errors = new CapturedErrors();
        var ended = CutOff(node);
        await Eventually.HoldsAsync(
            () => node.ExitCode.IsCompleted || errors.Text.Contains("keeps trying: Cannot listen", StringComparison.Ordinal),
            () => $"the node tries again; it has printed: {errors.Text}");

        using var write = await node.Http.PutAsync("/v1/registers/a", new StringContent("1"), Cancel);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, write.StatusCode);
        Assert.Contains("is restarting", await write.Content.ReadAsStringAsync(Cancel), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, (await node.Http.GetAsync("/ready", Cancel)).StatusCode);
        using var pbm = await ConnectAsync(node.PbmPort);
        Assert.Equal(0, await pbm.GetStream().ReadAsync(new byte[1], Cancel));

        intruder.Stop();
        await IsBackAsync(node, ended);

        Assert.Matches(Returns(1), await node.Http.GetStringAsync("/metrics", Cancel));
    }

    [Fact]
    public async Task The_ports_for_clients_stay_open_during_returns_and_close_with_the_process()
    {
        var node = new RunningNode();
        int[] ports;
        await using (node)
        {
            await node.InitializeAsync();
            ports = [node.Http.BaseAddress!.Port, node.PbmPort];
            for (var count = 0; count < 3; count++)
            {
                var back = IsBackAsync(node, CutOff(node));
                while (await Task.WhenAny(back, Task.Delay(TimeSpan.FromMilliseconds(10), Cancel)) != back)
                {
                    foreach (var port in ports)
                        (await ConnectAsync(port)).Dispose();
                }

                await back;
            }

            Assert.Equal("response", (await node.PbmAsync("cluster show")).GetProperty("type").GetString());
        }

        foreach (var port in ports)
            await Assert.ThrowsAsync<SocketException>(() => ConnectAsync(port));
    }

    [Fact]
    public async Task A_request_that_arrives_during_a_return_is_served_after_it()
    {
        await using var node = new RunningNode();
        await node.InitializeAsync();
        using var client = new HttpClient { BaseAddress = node.Http.BaseAddress };
        Task<HttpResponseMessage>? waiting = null;
        node.BeforeStart = () => waiting = client.GetAsync("/v1/crdts/types", Cancel);

        await IsBackAsync(node, CutOff(node));

        Assert.Equal(HttpStatusCode.OK, (await waiting!).StatusCode);
    }

    private static async Task<TcpClient> ConnectAsync(int port)
    {
        var client = new TcpClient();
        await client.ConnectAsync(IPAddress.Loopback, port, Cancel);
        return client;
    }

    private static string Returns(int count) => $@"(?m)^actordist_node_returns_total(\{{.*\}})? {count}\b";

    private static string Setting(string path, string file) => $"{path}={JsonSerializer.Serialize(file)}";

    /// <summary>Returns the services of the actor system that ends.</summary>
    private static IServiceProvider CutOff(RunningNode node)
    {
        var services = node.Services;
        services.GetRequiredService<ActorSystem>().EventStream.Publish(new LifecycleInput.LostMajority("A test says so."));
        return services;
    }

    private static async Task IsBackAsync(RunningNode node, IServiceProvider ended)
    {
        await Eventually.HoldsAsync(() => node.ExitCode.IsCompleted || (node.Services != ended && IsMember()), "the node returns");
        Assert.False(node.ExitCode.IsCompleted, "The process has ended.");

        bool IsMember() => node.HasStarted
            && LifecycleBoard.Get(node.Services.GetRequiredService<ActorSystem>()).Status.State is LifecycleState.Member;
    }

    /// <summary>Captures the process's standard error.</summary>
    private sealed class CapturedErrors : IDisposable
    {
        private readonly TextWriter _original = Console.Error;
        private readonly StringWriter _text = new();
        private readonly TextWriter _synchronized;

        public CapturedErrors()
        {
            _synchronized = TextWriter.Synchronized(_text);
            Console.SetError(_synchronized);
        }

        public string Text
        {
            get
            {
                lock (_synchronized)
                    return _text.ToString();
            }
        }

        public void Dispose()
        {
            Console.SetError(_original);
            _synchronized.Dispose();
            _text.Dispose();
        }
    }
}
