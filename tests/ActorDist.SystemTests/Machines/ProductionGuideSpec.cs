using System.Text.Json;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;
using Xunit;
using static ActorDist.SystemTests.Machines.MachineNetwork;

namespace ActorDist.SystemTests.Machines;

/// <summary>Follows docs/operate/deploy.md on servers without .NET. ACTORDIST_ARCHIVE names an archive to test instead of a new one.</summary>
[FullTier]
public sealed class ProductionGuideSpec : MachinesTest
{
    private const string Archive = "actordist-linux-x64.tar.gz";
    private const string Color = "/v1/registers/color";

    [Fact]
    public async Task Should_install_upgrade_rotate_renew_and_grow()
    {
        await InstallAsync();
        var status = await File.ReadAllTextAsync($"/proc/{Machines[0].Identity!.Value.Pid}/status", Cancel);
        Assert.Contains($"Uid:\t{BareServer.ServiceUser}", status, StringComparison.Ordinal);
        var check = await RunAsync("n1", "actordist check --config /etc/actordist/node.conf");
        Assert.Contains("n1 is running", check, StringComparison.Ordinal);

        await ReadsRequireTokenAsync();
        await UpgradeAsync();
        await RunAsync(Desk, Manual("Renew certificates")[0]);
        await RunAsync(Desk, MachineNetwork.Names.SelectMany(name => For(name, Manual("Renew certificates")[1])));
        var retired = Token;
        await RotateTokenAsync();
        foreach (var node in Machines)
            await LoggedAsync(node, "The certificate of peers was renewed");
        await AddNodeAsync(retired);
    }

    [Fact]
    public async Task Should_replace_the_first_seed_grow_back_up_and_restore()
    {
        await InstallAsync();
        await Machines[0].KillAsync(Cancel);
        await RunAsync(Desk, Manual("Add a node")[0]);
        await FollowAsync("Run it as a service", Prepare(Spare)[0]);
        await ReadyAsync(Machines.Skip(1));

        // The guide's example loses n3. Losing n1 is harder, because only the first seed bootstraps.
        var replace = Manual("Replace a machine");
        await AdminAsync(replace[0].Concat(replace[1]).Select(line => line.Replace("n3", "n1", StringComparison.Ordinal)));
        foreach (var node in Machines.Skip(1))
        {
            await RunAsync(Desk, For(node.Name, replace[2]));
            await RunAsync(node.Name, replace[3]);
        }

        await RunAsync(Desk, Manual("Add a node")[0].Select(line => line.Replace('4', '5')));
        await FollowAsync("Run it as a service", Prepare("n5")[0]);
        var nodes = Machines.Skip(1).ToList();
        await ReadyAsync(nodes);
        Assert.Contains("stream-port = 4055", await RunAsync("n5", "cat /etc/actordist/node.conf"), StringComparison.Ordinal);

        var steps = Manual("Back up and restore");
        Assert.DoesNotContain("without", await AdminAsync(steps[0]), StringComparison.Ordinal);
        await Task.WhenAll(nodes.Select(node => node.KillAsync(Cancel)));
        foreach (var node in nodes)
        {
            Array.ForEach(new DirectoryInfo(Path.Combine(Server(node.Name).Root, "var/lib/actordist")).GetFileSystemInfos(), Delete);
            await RunAsync(node.Name, steps[1][..^1]);
            node.StartWith(Server(node.Name).Service());
        }

        foreach (var node in nodes)
            await Eventually.HoldsAsync(async () =>
                (await TryCurlAsync(node.Name, "/ready", "--no-fail-with-body")).Contains("waiting for a restore", StringComparison.Ordinal));
        Assert.Contains("finished", await AdminAsync(steps[2]), StringComparison.Ordinal);
        await ReadyAsync(nodes);
        foreach (var node in nodes)
            Assert.Equal("green", await CurlAsync(node.Name, Color, "-m", "30"));

        static void Delete(FileSystemInfo entry)
        {
            if (entry is DirectoryInfo folder)
                folder.Delete(recursive: true);
            else
                entry.Delete();
        }
    }

    /// <summary>Runs the admin's commands with the token, against n2 instead of the lost n1.</summary>
    private Task<string> AdminAsync(IEnumerable<string> lines) => RunAsync(
        Desk,
        [.. Manual("Verify the cluster")[0][..2],
            .. lines.Select(line => line.Replace(HostOf("n1"), $"{HostOf("n2")} --timeout 120s", StringComparison.Ordinal))]);

    private async Task InstallAsync()
    {
        var archive = Environment.GetEnvironmentVariable("ACTORDIST_ARCHIVE")
            ?? await Tool.RunAsync(Cancel, Path.Combine(Script.Root, "scripts/build-archive.sh"), "--quick", Path.Combine(Home, "built"));
        File.Copy(archive.Trim(), Path.Combine(Home, Archive));
        foreach (var name in (string[])[Desk, .. All])
            await Server(name).CreateAsync(Cancel);

        await RunAsync(Desk, Manual("Install")[0]);
        foreach (var node in Prepare(MachineNetwork.Names))
            await FollowAsync("Run it as a service", node);
        await ReadyAsync(Machines);
        Assert.Contains("Count: 3 nodes", await RunAsync(Desk, Manual("Verify the cluster")[0]), StringComparison.Ordinal);
    }

    private async Task ReadsRequireTokenAsync()
    {
        var routes = JsonElement.Parse(await CurlAsync("n1", "/openapi.json")).GetProperty("paths").EnumerateObject()
            .Where(path => path.Value.TryGetProperty("get", out _)).Select(path => path.Name.Replace('{', 'x').Replace('}', 'x'));
        string[] open = ["/", "/page.js", "/alive", "/ready", "/caught-up", "/may-stop", "/openapi.json", "/v1.0/openapi.json"];
        foreach (var route in routes.Union([.. open, "/metrics", Color + ".js"], StringComparer.Ordinal))
            Assert.Equal((route, open.Contains(route, StringComparer.Ordinal)), (route, await StatusAsync("n1", route, "") is not "401"));

        string[] browser = ["-H", "Authorization:", "-H", "Origin: https://node2.example:8081", "-H", "Access-Control-Request-Method: GET"];
        var preflight = await CurlAsync("n1", "/events", ["-i", "-X", "OPTIONS", .. browser]);
        Assert.Contains("Access-Control-Allow-Headers: Authorization", preflight, StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>Installs the same build under another version. <c>UpgradeScriptSpec</c> covers mixed releases.</summary>
    private async Task UpgradeAsync()
    {
        var version = (await RunAsync(Desk, "cat actordist/VERSION")).Split('-')[0];
        var metrics = await CurlAsync("n1", "/metrics");
        Assert.Contains($"actordist_version=\"{version}\"", metrics, StringComparison.Ordinal);
        Assert.Contains("le=\"0.5\"", metrics, StringComparison.Ordinal);

        await RunAsync(Desk, "echo next >actordist/VERSION", $"tar -c actordist | gzip --fast >{Archive}");
        var node = Machines[0];
        await FollowAsync("Upgrade", node);
        var caughtUp = await RunAsync(Desk, [.. Manual("Verify the cluster")[0][..2], .. Manual("Upgrade")[2]]);
        Assert.Contains("\"ready\":true", caughtUp, StringComparison.Ordinal);
        await ReadyAsync(Machines);
        Assert.Equal("/opt/actordist/next/actordist", new FileInfo($"/proc/{node.Identity!.Value.Pid}/exe").LinkTarget);
        Assert.Equal("green", await CurlAsync(node.Name, Color));
    }

    private async Task RotateTokenAsync()
    {
        var (steps, old, headers) = (Manual("Rotate the token"), Token, Path.Combine(Home, "headers"));
        var stream = TryCurlAsync("n2", "/events", "--max-time", "600", "-D", headers, "-o", "/dev/null");
        await Eventually.HoldsAsync(() => new FileInfo(headers) is { Exists: true, Length: > 0 });
        string[] copy = [.. MachineNetwork.Names.SelectMany(name => For(name, steps[1]))];
        await RunAsync(Desk, [.. steps[0], .. copy]);
        foreach (var name in MachineNetwork.Names)
            await Eventually.HoldsAsync(async () => await StatusAsync(name, Color, Token) is "200");
        Assert.False(stream.IsCompleted);

        await RunAsync(Desk, [.. steps[2], .. copy]);
        foreach (var name in MachineNetwork.Names)
            await Eventually.HoldsAsync(async () => await StatusAsync(name, Color, old) is "401");
        await Eventually.HoldsAsync(() => stream.IsCompleted);
    }

    private async Task AddNodeAsync(string retired)
    {
        await RunAsync(Desk, Manual("Add a node")[0]);
        var stale = await Assert.ThrowsAsync<ClusterException>(() => RunAsync(
            Desk, "cp -r actordist-cluster/n4 stale", $"echo {retired} >>stale/tokens", "timeout 60 actordist --config stale/node.conf"));
        Assert.Contains("The cluster rejects token 2", stale.Message, StringComparison.Ordinal);

        await FollowAsync("Run it as a service", Prepare(Spare)[0]);
        await ReadyAsync(Machines);
        Assert.Equal(("green", "401"), (await CurlAsync(Spare, Color), await StatusAsync(Spare, Color, retired)));
    }

    /// <summary>Runs a section that has one block for the admin, and one for the node that ends by starting the service.</summary>
    private async Task FollowAsync(string heading, Machine node)
    {
        var (blocks, isRunning) = (Manual(heading), node.State == NodeState.Running);
        await RunAsync(Desk, For(node.Name, blocks[0]));
        await RunAsync(node.Name, For(node.Name, blocks[1][..^1]));
        Assert.Equal(isRunning ? "systemctl restart actordist" : "systemctl enable --now actordist", blocks[1][^1]);
        if (isRunning)
        {
            await node.StopAsync(Cancel);
            Assert.Equal(0, node.ExitCode);
        }

        node.StartWith(Server(node.Name).Service());
    }

    private static IEnumerable<string> For(string name, string[] lines) => lines.Select(line => line
        .Replace(HostOf("n1"), HostOf(name), StringComparison.Ordinal).Replace("n1", name, StringComparison.Ordinal));

    private Task<string> StatusAsync(string name, string path, string token) => CurlAsync(
        name, path, "--no-fail-with-body", "-m", "30", "-o", "/dev/null", "-w", "%{http_code}", "-H", $"Authorization: Bearer {token}");

    private Task<string> RunAsync(string name, params IEnumerable<string> lines) => Tool.RunAsync(Cancel, Server(name).Shell(lines));

    private BareServer Server(string name) => new(Home, name, Network);
}
