using System.Text.Json;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.Faults;

/// <summary>A partition without the nodes' cooperation: each runs in its own network namespace, and the kernel drops the packets.</summary>
[FullTier]
public sealed class NamespaceSpec : IDisposable
{
    private readonly string _home = Directory.CreateTempSubdirectory("actordist-namespaces-").FullName;

    public void Dispose() => Directory.Delete(_home, recursive: true);

    [Fact]
    public async Task Should_keep_the_majority_running_and_stop_the_minority_first()
    {
        await SkipUnlessAllowedAsync(_home);

        var result = await Script.RunAsync("scripts/lab.sh", _home, "run", "cut-3-2", "--world", "namespaces", "--json");

        Assert.True(result.ExitCode == 0, result.ToString());
        var counts = JsonDocument.Parse(result.LastLine).RootElement.GetProperty("counts");
        Assert.Equal(3, counts.GetProperty("living").GetInt32());
        Assert.True(counts.GetProperty("margin in ms").GetInt32() > 0, result.LastLine);
    }

    [Fact]
    public async Task Should_pass_SIGTERM_on_to_the_run_in_its_namespace()
    {
        await SkipUnlessAllowedAsync(_home);
        using var script = Script.Start("scripts/lab.sh", _home, "run", "cut-3-2", "--world", "namespaces", "--json");
        await Eventually.HoldsAsync(() => NodeFolder() is { } folder && File.Exists(Path.Combine(folder, "n1", "pid")));
        var node = new ClusterHome(NodeFolder()!).Nodes[0].Identity!.Value;

        script.Identity.Send(Signal.Terminate);

        var result = await script.EndAsync();
        Assert.DoesNotContain("\"held\"", result.Output, StringComparison.Ordinal);
        Assert.False(node.IsAlive);

        string? NodeFolder() => Directory.GetDirectories(_home, "actordist-lab-*").SingleOrDefault();
    }

    internal static async Task SkipUnlessAllowedAsync(string home)
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "network namespaces take root");
        foreach (var tool in (string[])["/usr/sbin/ip", "/usr/sbin/iptables", "/usr/bin/unshare"])
            Assert.SkipUnless(File.Exists(tool), $"{tool} is missing. Run ./scripts/dev/install-test-tools.sh.");

        var probe = await Script.RunAsync("/usr/bin/unshare", home, "--net", "--mount", "/usr/sbin/iptables", "--list");
        Assert.SkipUnless(probe.ExitCode == 0, $"This machine does not allow network namespaces with iptables: {probe.Error}");
    }
}
