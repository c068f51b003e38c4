using System.Net;
using System.Net.Sockets;
using ActorDist.Cluster.Storage;
using ActorDist.Node.Configuration;
using Akka.Configuration;
using Akka.Configuration.Hocon;
using Xunit;

namespace ActorDist.Node.Tests.Provisioning;

/// <summary><c>actordist check</c> fails for whatever would stop the node from starting.</summary>
public sealed class CheckSpec : IDisposable
{
    private readonly TemporaryDirectory _folder = new();
    private readonly TcpListener _taken = new(IPAddress.Loopback, 0);
    private readonly int _port = TestPorts.Next();

    public CheckSpec() => _taken.Start();

    private int TakenPort => ((IPEndPoint)_taken.LocalEndpoint).Port;

    public void Dispose()
    {
        _taken.Dispose();
        _folder.Dispose();
    }

    [Theory]
    [InlineData("actordist.log.level", "verbose")]
    [InlineData("actordist.log.files", "0")]
    [InlineData("actordist.http.authenticate-reads", "on")]
    [InlineData("actordist.http.public-url", "\"https://scaling.example\"")]
    [InlineData("akka.loglevel", "loud")]
    [InlineData("akka.cluster.gossip-interval", "fast")]
    [InlineData("akka.cluster.gossip-interval", "off")]
    [InlineData("akka.cluster.failure-detector.threshold", "8s")]
    [InlineData("akka.cluster.split-brain-resolver.active-strategy", "majority")]
    [InlineData("akka.remote.dot-netty.tcp.maximum-frame-size", "4 megs")]
    public Task Should_name_an_invalid_setting(string path, string value) => ExpectAsync(2, path, $"{path}={value}");

    [Fact]
    [FullTier]
    public async Task Text_in_any_numeric_or_boolean_setting_is_reported_with_the_settings_name()
    {
        var file = Path.Combine(AppContext.BaseDirectory, "hocon", "actordist.conf");
        var defaults = ConfigurationFactory.ParseString(await File.ReadAllTextAsync(file, TestContext.Current.CancellationToken));
        // Hosts may be words, and so may this log level.
        var paths = Typed(defaults.Root, "")
            .Except(["akka.remote.dot-netty.tcp.hostname", "akka.remote.log-remote-lifecycle-events"], StringComparer.Ordinal).ToList();
        Assert.InRange(paths.Count, 100, 1000);
        await Assert.AllAsync(paths, path => ExpectAsync(2, path.Split('.')[^1], $"{path}=fast"));

        static IEnumerable<string> Typed(HoconValue value, string path) => value.IsObject()
            ? value.GetObject().Items.Where(item => !item.Key.Contains('.', StringComparison.Ordinal))
                .SelectMany(item => Typed(item.Value, $"{path}.{item.Key}"))
            : value.GetString() is "on" or "off" or [>= '0' and <= '9', ..] ? [path[1..]] : [];
    }

    [Fact]
    public async Task Should_reject_the_data_directory_of_another_node()
    {
        DataDirectory.Open(_folder["data"], "n2").Dispose();
        await ExpectAsync(2, "belongs to node n2");
    }

    [Fact]
    public async Task Should_check_every_port()
    {
        await ExpectAsync(2, "hello-port", $"actordist.takeover.hello-port={TakenPort}");
        await ExpectAsync(2, "stream-port", $"actordist.registers.stream-port={TakenPort}");
        await ExpectAsync(2, "--port and --http both use", $"actordist.http.port={_port}");
    }

    [Fact]
    public async Task A_port_in_use_is_accepted_only_if_the_running_node_owns_it()
    {
        using var running = DataDirectory.Open(_folder["data"], "n1");
        var endpoints = new Endpoints("n1", $"akka.tcp://actordist@127.0.0.1:{_port}", $"127.0.0.1:{TakenPort}", "", "", 1, 1);
        new EndpointsFile(running.Path).Write(endpoints);
        await ExpectAsync(0, "n1 is running", $"actordist.http.port={TakenPort}");
        new EndpointsFile(running.Path).Write(endpoints with { Http = "127.0.0.1:1" });
        await ExpectAsync(2, "(--http)", $"actordist.http.port={TakenPort}");
    }

    [Fact]
    public async Task Should_warn_about_unauthenticated_reads_and_tokens_that_look_like_comments()
    {
        await File.WriteAllTextAsync(_folder["tokens"], "one\n// two\n", TestContext.Current.CancellationToken);
        var tokens = $"actordist.token-file=\"{_folder["tokens"]}\"";
        await ExpectAsync(0, "warning tokens: token 2", tokens);
        await ExpectAsync(
            0, "warning access", tokens, "actordist.http.public-url=\"https://scaling.example\"", "actordist.http.authenticate-reads=off");
    }

    private async Task ExpectAsync(int exitCode, string text, params string[] settings)
    {
        var (code, output, error) = await InitSpec.RunAsync(
        [
            "check", "--name", "n1", "--data", _folder["data"], "--port", $"{_port}", "--http", "0", "--http2", "0", "--pbm", "0",
            .. settings.SelectMany(setting => new[] { "--set", setting }),
        ]);
        Assert.True(code == exitCode && output.Contains(text, StringComparison.Ordinal), $"Exit code {code}: {output}{error}");
    }
}
