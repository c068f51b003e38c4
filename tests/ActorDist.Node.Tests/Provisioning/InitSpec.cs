using System.Collections;
using System.CommandLine;
using System.Net;
using System.Text.Json;
using ActorDist.Node.Configuration;
using Xunit;

namespace ActorDist.Node.Tests.Provisioning;

/// <summary><c>actordist init</c> and <c>actordist check</c>, as typed.</summary>
public sealed class InitSpec : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("actordist-tests-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task Init_writes_each_machines_files_and_keeps_them_when_nodes_are_added()
    {
        var (code, output, _) = await RunAsync("init", "--folder", _folder, "--node", "n1=Node1.example", "--node", "n2=10.77.0.2", "--node", "node3.example");
        Assert.Equal(0, code);
        Assert.Contains("scp -r", output, StringComparison.Ordinal);
        var settings = Read("n2");
        Assert.Equal("akka.ssl.tcp://actordist@10.77.0.2:4053", settings.Peers.Self.ToString());
        Assert.Equal(["node1.example:4053", "10.77.0.2:4053", "node3.example:4053"], settings.SeedHosts());
        Assert.Equal(Path.Combine(_folder, "n2", "data"), settings.Data);
        Assert.True(Read("n1").Peers.IsFirstSeed);
        Assert.True(Read("n3").HttpTokens.Accept((await System.IO.File.ReadAllTextAsync(File("n1", "tokens"), Cancel)).Trim()));
        foreach (var secret in new[] { File("authority", "authority.key"), File("n1", "node.key"), File("n1", "tokens") })
        {
            if (!OperatingSystem.IsWindows())
                Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, System.IO.File.GetUnixFileMode(secret));
        }

        await System.IO.File.AppendAllTextAsync(File("n1", "node.conf"), "\nactordist.log.level = debug\n", Cancel);
        var certificate = await System.IO.File.ReadAllTextAsync(File("n1", "node.pem"), Cancel);
        Assert.Equal(0, (await RunAsync("init", "--folder", _folder, "--node", "n4=node4.example")).Code);
        Assert.Equal("debug", Read("n1").Config.GetString("actordist.log.level"));
        Assert.Equal(certificate, await System.IO.File.ReadAllTextAsync(File("n1", "node.pem"), Cancel));
        Assert.Equal((3, "node1.example:4053"), (Read("n4").Config.GetInt("actordist.node.replicas"), Read("n4").SeedHosts()[0]));

        Assert.Equal(0, (await RunAsync("init", "--folder", _folder, "--renew")).Code);
        Assert.NotEqual(certificate, await System.IO.File.ReadAllTextAsync(File("n1", "node.pem"), Cancel), StringComparer.Ordinal);
    }

    [Fact]
    public async Task Adding_a_node_updates_unused_bootstrap_permits_and_does_not_recreate_used_ones()
    {
        await InitAsync("--node", "n1=node1.example", "--node", "n2=node2.example");
        System.IO.File.Delete(Permit("n2"));

        await InitAsync("--node", "n3=node3.example");

        Assert.All(["n1", "n3"], node =>
            Assert.Contains("\nn1\nn2\nn3\nexpires=", System.IO.File.ReadAllText(Permit(node)), StringComparison.Ordinal));
        Assert.False(System.IO.File.Exists(Permit("n2")));

        string Permit(string node) => Read(node).Config.GetString("actordist.node.bootstrap-permit");
    }

    [Fact]
    public async Task Should_replace_retired_seeds_and_reuse_their_hosts()
    {
        await InitAsync("--node", "n1=node1.example", "--node", "n2=node2.example", "--node", "n3=node3.example");
        var installed = await System.IO.File.ReadAllTextAsync(File("n3", "node.conf"), Cancel);
        await InitAsync("--retire", "n1", "--node", "n1=node1.example");
        await InitAsync("--node", "node4.example");
        await InitAsync("--retire", "n2");
        await InitAsync("--node", "node5.example");

        string[] seeds = ["node3.example:4053", "node1.example:4053", "node4.example:4053"];
        Assert.All(["n1", "n3", "n4", "n5"], node => Assert.Equal(seeds, Read(node).SeedHosts()));
        Assert.DoesNotContain("n2", await System.IO.File.ReadAllTextAsync(File("n3", "bootstrap-permit"), Cancel),
            StringComparison.Ordinal);
        installed += await System.IO.File.ReadAllTextAsync(File("", "seeds.conf"), Cancel);
        await System.IO.File.WriteAllTextAsync(File("n3", "node.conf"), installed, Cancel);
        Assert.Equal(seeds, Read("n3").SeedHosts());
        Assert.Equal(2, (await RunAsync("init", "--folder", _folder, "--retire", "n2")).Code);
    }

    [Fact]
    public async Task Should_give_an_added_node_the_edited_settings_with_its_own_identity()
    {
        await InitAsync("--node", "n1=10.77.0.1");
        string[] edits =
            ["actordist { log.level = debug, node.name: n1 }", "actordist.http.host = \"10.77.0.1\"", "petabridge.cmd.host = \"127.0.0.1\""];
        await System.IO.File.AppendAllLinesAsync(File("n1", "node.conf"), edits, Cancel);
        await InitAsync("--node", "n2=10.77.0.2");

        var added = Read("n2");
        Assert.Equal(("n2", "10.77.0.2", "debug"), (added.Name, added.Peers.Self.Host, added.Config.GetString("actordist.log.level")));
        Assert.Equal((IPAddress.Any, IPAddress.Loopback), (added.Http.Address, added.Pbm.EndPoint.Address));
        Assert.True(added.Config.GetBoolean("actordist.node.verify-tokens"));
    }

    [Theory]
    [InlineData("0.0.0.0", "NAME=HOST")]
    [InlineData("authority=node1.example", "reserved")]
    [InlineData("N1=node1.example", "lower-case")]
    [InlineData("n1=node1.example:4053", "NAME=HOST")]
    public async Task Init_rejects_an_unreachable_node_address(string node, string named)
    {
        var (code, _, error) = await RunAsync("init", "--folder", _folder, "--node", node);
        Assert.Equal(2, code);
        Assert.Contains(named, error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Check_reports_mistakes_without_starting_the_node()
    {
        string[] node = ["--name", "n1", "--data", File("n1", "data"), "--http", "0", "--http2", "0", "--pbm", "0"];
        var (code, output, _) = await RunAsync(["check", "--json", .. node]);
        using var fit = JsonDocument.Parse(output);
        Assert.Equal((0, true), (code, fit.RootElement.GetProperty("ok").GetBoolean()));
        Assert.False(Directory.Exists(File("n1", "data")));

        (code, output, _) = await RunAsync(["check", .. node, "--host", "10.77.0.1"]);
        Assert.Equal(2, code);
        Assert.StartsWith("fault", output, StringComparison.Ordinal);
        Assert.Contains("TLS", output, StringComparison.Ordinal);

        Assert.Equal(2, (await RunAsync("check", "--config", File("n1", "missing.conf"))).Code);
    }

    [Theory]
    [InlineData(false, "--renew")]
    [InlineData(false, "--node=n2=127.0.0.2")]
    [InlineData(true, "--renew")]
    public async Task Should_refuse_to_issue_without_the_original_ca(bool isReplaced, string action)
    {
        await InitAsync("--node", "n1=127.0.0.1");
        var before = Read("n1").HttpTls!.Certificate.Thumbprint;
        Directory.Delete(File("authority", ""), recursive: true);
        if (isReplaced)
        {
            await RunAsync("init", "--folder", File("other", ""), "--node", "n1=127.0.0.1");
            Directory.Move(File("other", "authority"), File("authority", ""));
        }

        var (code, _, error) = await RunAsync("init", "--folder", _folder, action);
        Assert.Equal(2, code);
        Assert.Contains("Restore", error, StringComparison.Ordinal);
        Assert.Equal((before, isReplaced), (Read("n1").HttpTls!.Certificate.Thumbprint, Directory.Exists(File("authority", ""))));
    }

    [Theory]
    [InlineData("n1")]
    [InlineData("authority")]
    public async Task Should_give_an_added_node_the_rotated_token_and_the_same_data_directory(string rotatedIn)
    {
        await InitAsync("--node", "n1=127.0.0.1", "--data", "/var/lib/actordist");
        var old = Read("n1").HttpTokens.Own;
        await System.IO.File.WriteAllTextAsync(File(rotatedIn, "tokens"), "rotated", Cancel);
        System.IO.File.SetLastWriteTimeUtc(File(rotatedIn, "tokens"), DateTime.UtcNow.AddMinutes(1));
        await InitAsync("--node", "n2=127.0.0.2");
        var added = Read("n2");
        Assert.Equal((true, false, "/var/lib/actordist"), (added.HttpTokens.Accept("rotated"), added.HttpTokens.Accept(old), added.Data));
    }

    [Fact]
    public async Task Should_require_a_valid_certificate_from_peers()
    {
        await InitAsync("--node", "n1=127.0.0.1");
        var tls = Read("n1").Peers.Tls!;
        Assert.Equal((true, false), (tls.AsksClients, tls.TakesAnybody));
    }

    [Fact]
    public async Task Should_keep_extra_names_through_additions_and_renewals()
    {
        await InitAsync("--node", "n1=127.0.0.1", "--san", "actordist-http");
        await InitAsync("--node", "n2=127.0.0.2");
        Assert.True(Read("n2").HttpTls!.Certificate.MatchesHostname("actordist-http"));
        await InitAsync("--renew");
        Assert.True(Read("n1").HttpTls!.Certificate.MatchesHostname("actordist-http"));
    }

    [Theory]
    [InlineData("--node n1=fd00::1")]
    [InlineData("--node n1=node1.example --dual-stack")]
    public async Task Should_listen_on_ipv6(string options)
    {
        await InitAsync(options.Split(' '));
        var node = Read("n1");
        Assert.All([node.Peers.Listen, node.Http, node.Pbm.EndPoint], listener => Assert.Equal(IPAddress.IPv6Any, listener.Address));
    }

    private async Task InitAsync(params string[] options)
    {
        var (code, _, error) = await RunAsync(["init", "--folder", _folder, .. options]);
        Assert.True(code == 0, error);
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private string File(string node, string name) => Path.Combine(_folder, node, name);

    private NodeSettings Read(string node) => NodeSettings.From(
        HoconLayers.Load(Path.Combine(AppContext.BaseDirectory, "hocon"), new NodeOptions { Config = File(node, "node.conf") }, new Hashtable()), []);

    internal static async Task<(int Code, string Output, string Error)> RunAsync(params string[] arguments)
    {
        using var output = new StringWriter { NewLine = "\n" };
        using var error = new StringWriter { NewLine = "\n" };
        var command = NodeCommand.Create((_, _) => throw new InvalidOperationException("No node was to be started."));
        var code = await command.Parse(arguments).InvokeAsync(new InvocationConfiguration { Output = output, Error = error }, Cancel);
        return (code, output.ToString(), error.ToString());
    }
}
