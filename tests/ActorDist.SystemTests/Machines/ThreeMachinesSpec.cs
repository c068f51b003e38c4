using ActorDist.Management.Files;
using Xunit;

namespace ActorDist.SystemTests.Machines;

/// <summary>
/// Runs the commands of docs/operate/deploy.md on three machines, with the host names, private CA and token from <c>actordist init</c>.
/// While a client increments a counter, the cluster loses a machine, is partitioned by a firewall, heals, and has a rolling restart.
/// </summary>
[FullTier]
public sealed class ThreeMachinesSpec : MachinesTest
{
    private int _asked;

    [Fact]
    public async Task Should_survive_a_crash_a_partition_and_a_rolling_restart_on_three_machines()
    {
        var verify = Manual("Verify the cluster")[0];
        await DoAsync(MachineNetwork.Desk, ["actordist init --node n1=node1.example --node n2=node2.example --node n3=node3.example"]);
        Prepare(MachineNetwork.Names);
        const string check = "actordist check --config /etc/actordist/node.conf";
        foreach (var machine in Machines)
            Assert.Contains("Open TCP 4053, 4054 and 4055", await DoAsync(machine.Name, [check]), StringComparison.Ordinal);

        // The node that bootstraps the cluster starts last.
        foreach (var machine in Machines.AsEnumerable().Reverse())
            machine.Start();
        await ReadyAsync(Machines);
        Assert.Contains("Count: 3 nodes", await DoAsync(MachineNetwork.Desk, verify), StringComparison.Ordinal);
        await CountAsync(5);
        await using var balancer = await BalanceAsync();
        // Renew the certificates while the nodes run.
        await DoAsync(MachineNetwork.Desk, ["actordist init --renew"]);

        foreach (var peer in Machines.Take(2))
            await LoggedAsync(peer, "Crash detection for n3 uses");
        var counting = new Counting(this);
        await Machines[2].KillAsync(Cancel);
        await MembersAsync("n1", 2);
        Assert.Contains("n3 has crashed", string.Join('\n', Machines[0].LogTail(500).Concat(Machines[1].LogTail(500))), StringComparison.Ordinal);
        Machines[2].Start();
        await ReadyAsync(Machines);

        // The firewall refuses connections to a live node. That must count as a partition, and not as a crash.
        var seen = (Machines[0].LogTail(10_000).Count, Machines[1].LogTail(10_000).Count);
        await Network.RejectAsync("n3", Cancel);
        await MembersAsync("n1", 2);
        var since = Machines[0].LogTail(10_000).Skip(seen.Item1).Concat(Machines[1].LogTail(10_000).Skip(seen.Item2));
        Assert.DoesNotContain(since, line => line.Contains("n3 has crashed", StringComparison.Ordinal));
        await Eventually.HoldsAsync(
            () => Machines[2].LogTail(200).Any(line => line.Contains("stops its shards", StringComparison.Ordinal)), "the minority yields");
        await Network.HealAsync(Cancel);
        await ReadyAsync(Machines);

        await Eventually.HoldsAsync(
            () => Machines[0].LogTail(1000).Any(line => line.Contains("The certificate of peers was renewed", StringComparison.Ordinal)),
            "n1 takes its new certificate");
        Assert.Contains("actordist_certificate_remaining", await CurlAsync("n1", "/metrics"), StringComparison.Ordinal);

        foreach (var machine in Machines)
        {
            await machine.StopAsync(Cancel);
            Assert.Equal(0, machine.ExitCode);
            machine.Start();
            await ReadyAsync([machine]);
        }

        await ChangeTokenAsync();
        await BurnAsync(Machines[2], verify, [.. Manual("Add a node")[0], .. Manual("Replace a machine")[0]]);
        await counting.StopAsync();
        if (balancer is not null)
        {
            var curl = $"curl -fsS --max-time 5 -H 'Authorization: Bearer {Token}' http://127.0.0.1:8080/v1/registers/hits";
            Assert.Equal(_asked, int.Parse(await DoAsync(MachineNetwork.Desk, [curl])));
        }

        Assert.Equal(_asked, int.Parse(await CurlAsync("n2", "/v1/registers/hits")));
    }

    /// <summary>Starts the manual's load balancer, which runs until it is disposed. Returns null if HAProxy is not installed.</summary>
    private async Task<Stopping?> BalanceAsync()
    {
        if (!File.Exists(Balancer.Program))
            return null;
        var folder = Path.GetDirectoryName(Authority)!;
        var settings = Path.Combine(folder, "haproxy.cfg");
        await File.WriteAllLinesAsync(settings, Manual("Behind a proxy", "haproxy")[0].Select(line => line.Replace("/etc/haproxy", Authority, StringComparison.Ordinal)), Cancel);
        var balancer = new Balancer(Path.Combine(folder, "balancer"), Network);
        balancer.Start(settings);
        return new Stopping(balancer);
    }

    /// <summary>Rotates the token: adds a new one on every machine, switches the clients to it, and removes the old one.</summary>
    private async Task ChangeTokenAsync()
    {
        const string next = "the-next-token";
        var files = Machines.Select(machine => Path.Combine(Path.GetDirectoryName(machine.Settings)!, "tokens")).ToList();
        foreach (var file in files)
            await File.AppendAllLinesAsync(file, [next], Cancel);
        await TakenByAsync(next, Machines.Count);
        var old = Token;
        // Write atomically, because the counting client reads this file.
        AtomicFile.WriteAllText(Path.Combine(Authority, "tokens"), next);
        foreach (var file in files)
            await File.WriteAllLinesAsync(file, [next], Cancel);
        await TakenByAsync(old, 0);
    }

    /// <summary>Waits until exactly this many machines accept a token.</summary>
    private async Task TakenByAsync(string token, int machines)
    {
        var answers = Array.Empty<string>();
        await Eventually.HoldsAsync(
            async () =>
            {
                answers = await Task.WhenAll(Machines.Select(machine => TryCurlAsync(
                    machine.Name, "/v1/log/level", "-X", "PUT", "-d", """{"level": "info"}""", "-H", $"Authorization: Bearer {token}")));
                return answers.Count(answer => answer.StartsWith('{')) == machines;
            },
            () => $"{machines} machines take the token {token}: {string.Join("; ", answers)}");
    }

    /// <summary>Destroys a machine with its disk, and replaces it as the manual describes.</summary>
    private async Task BurnAsync(Machine burnt, string[] access, string[] replace)
    {
        await burnt.KillAsync(Cancel);
        Directory.Delete(burnt.DataFolder, recursive: true);
        await DoAsync(MachineNetwork.Desk, [replace[0]]);
        var spare = Prepare(MachineNetwork.Spare);
        spare[0].Start();
        await ReadyAsync(spare);
        Assert.Contains("done", await DoAsync(MachineNetwork.Desk, [.. access[..2], .. replace[1..]]), StringComparison.Ordinal);
    }

    /// <summary>Increments the counter. Each increment has its own key, and is retried on the next node until it is acknowledged.</summary>
    private async Task CountAsync(int times)
    {
        for (var i = 0; i < times; i++)
        {
            var (key, tries) = ($"hit-{_asked + 1}", 0);
            while (!(await TryCurlAsync($"n{1 + (tries % 3)}", "/v1/registers/hits/increment", "-X", "POST", "-H", $"Idempotency-Key: {key}")).Contains("version", StringComparison.Ordinal))
                Assert.True(++tries < 100, $"{key} was never done");
            _asked++;
        }
    }

    private sealed class Stopping(Balancer balancer) : IAsyncDisposable
    {
        public async ValueTask DisposeAsync() => await balancer.EndAsync(TimeSpan.FromSeconds(2), CancellationToken.None);
    }

    /// <summary>Increments the counter in the background until it is stopped.</summary>
    private sealed class Counting
    {
        private readonly CancellationTokenSource _stop = CancellationTokenSource.CreateLinkedTokenSource(Cancel);
        private readonly Task _running;

        public Counting(ThreeMachinesSpec spec) => _running = Task.Run(async () =>
        {
            while (!_stop.IsCancellationRequested)
            {
                await spec.CountAsync(1);
                await Task.Delay(TimeSpan.FromMilliseconds(200), CancellationToken.None);
            }
        });

        public async Task StopAsync()
        {
            await _stop.CancelAsync();
            await _running;
            _stop.Dispose();
        }
    }
}
