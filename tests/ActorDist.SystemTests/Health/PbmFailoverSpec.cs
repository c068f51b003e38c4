using System.Diagnostics;
using ActorDist.Client;
using ActorDist.Harness.Processes;
using Xunit;

namespace ActorDist.SystemTests.Health;

/// <summary>Needs its own cluster, because another test's load would overwrite the buffered membership events.</summary>
[FullTier]
public sealed class PbmFailoverSpec() : ClusterTest(RealCluster.Of(5, Downing.OnCrash))
{
    [Fact]
    public async Task Should_continue_watches_and_the_prompt_on_another_node()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux() && File.Exists("/usr/bin/script"), "The prompt needs a terminal from util-linux's script.");
        using var client = new ClusterClient(new ClientOptions(Home.Node("n1").Spec.Http));
        await client.Registers.PutAsync("followed", "first", Cancellation);
        await client.Objects.AddAsync("hosts", "alpha", cancellation: Cancellation);
        using var crdt = new Terminal(Home, "crdt", "n5 crdt watch -k hosts -t aw-set");
        using var watch = new Terminal(Home, "watch", "n5 register watch -k followed -n 2");
        using var repeated = new Terminal(Home, "repeated", "n5 --watch=0.5 register get -k followed");
        using var events = new Terminal(Home, "events", "n5 events tail -k member -s 1h");
        using var prompt = new Terminal(Home, "prompt", "n5");
        await Task.WhenAll(watch.ShowsAsync("first"), repeated.ShowsAsync("first"), events.ShowsAsync("member-"), prompt.ShowsAsync("pbm>"));
        await crdt.ShowsAsync("{alpha}");

        await Home.Node("n5").KillAsync(Cancellation);
        await watch.ShowsAsync("continuing on");
        await client.Registers.PutAsync("followed", "second", Cancellation);

        await Task.WhenAll(watch.ShowsAsync("second"), repeated.ShowsAsync("second"), events.ShowsAsync("continuing on"), events.ShowsAsync("member-removed"));
        await watch.ShowsAsync("COMMAND_EXIT_CODE=\"0\"");
        Assert.Single(watch.Lines, line => line.Contains("first", StringComparison.Ordinal));
        Assert.Distinct(events.Lines.Where(line => line.Contains("member-", StringComparison.Ordinal)));
        await crdt.ShowsAsync("continuing on");
        await client.Objects.AddAsync("hosts", "beta", cancellation: Cancellation);
        await crdt.ShowsAsync("{alpha, beta}");
        Assert.Single(crdt.Lines, line => line.Contains("{alpha}", StringComparison.Ordinal));
        await prompt.TypeAsync("register get -k followed", "second");
        await prompt.TypeAsync("cluster leave", "Nothing was done");
        await prompt.TypeAsync("n3 cluster status", "n3    up");
        await Cluster.MembersBecomeAsync(Cluster.Others(Home.Node("n5")), [Home.Node("n1")], Cancellation);
    }

    /// <summary>pbm on a pseudo-terminal.</summary>
    private sealed class Terminal : IDisposable
    {
        private readonly string _transcript;
        private readonly Process _process;

        public Terminal(ClusterHome home, string name, string arguments)
        {
            _transcript = Path.Combine(home.Folder, $"{name}.transcript");
            _process = Process.Start(new ProcessStartInfo("/usr/bin/script", ["-qfc", $"stty cols 200 rows 50; exec scripts/pbm {arguments}", _transcript])
            {
                WorkingDirectory = Script.Root,
                UseShellExecute = false,
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                Environment = { ["ACTORDIST_HOME"] = home.Folder, ["PBM_HISTORY"] = $"{_transcript}.history" },
            })!;
            _process.BeginOutputReadLine();
        }

        public string[] Lines => File.Exists(_transcript) ? File.ReadAllLines(_transcript) : [];

        public Task ShowsAsync(string text) => Eventually.HoldsAsync(
            () => Lines.Any(line => line.Contains(text, StringComparison.Ordinal)), () => $"'{text}' in: {string.Join('\n', Lines.TakeLast(20))}");

        public async Task TypeAsync(string line, string answer)
        {
            await _process.StandardInput.WriteAsync($"{line}\r");
            await ShowsAsync(answer);
        }

        public void Dispose()
        {
            _process.Kill(entireProcessTree: true);
            _process.Dispose();
        }
    }
}
