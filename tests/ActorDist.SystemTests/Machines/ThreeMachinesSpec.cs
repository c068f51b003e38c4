using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.Machines;

/// <summary>
/// A cluster of three machines as <c>actordist init</c> prepares it: names, TLS with an authority of its own, a token. It works, loses a
/// machine, is cut by a firewall, heals and is restarted machine by machine while somebody counts. The commands are those of docs/operate/deploy.md.
/// </summary>
[FullTier]
public sealed class ThreeMachinesSpec : MachinesTest
{
    private int _asked;

    [Fact]
    public async Task Should_do_on_three_machines_what_the_demo_does_on_one()
    {
        var verify = Manual("Verify the cluster")[0];
        await DoAsync(MachineNetwork.Desk, ["actordist init --node n1=node1.example --node n2=node2.example --node n3=node3.example"]);
        Prepare(MachineNetwork.Names);
        const string check = "actordist check --config /etc/actordist/node.conf";
        foreach (var machine in Machines)
            Assert.Contains("Open TCP 4053, 4054 and 4055", await DoAsync(machine.Name, [check]), StringComparison.Ordinal);

        // The one that founds the cluster comes last.
        foreach (var machine in Machines.AsEnumerable().Reverse())
            machine.Start();
        await ReadyAsync(Machines);
        Assert.Contains("Count: 3 nodes", await DoAsync(MachineNetwork.Desk, verify), StringComparison.Ordinal);
        await CountAsync(5);
        await using var balancer = await BalanceAsync();
        // Certificates are renewed under the running nodes.
        await DoAsync(MachineNetwork.Desk, ["actordist init --renew"]);

        foreach (var peer in Machines.Take(2))
            await LoggedAsync(peer, "Crash detection for n3 uses");
        var counting = new Counting(this);
        await Machines[2].KillAsync(Cancel);
        await MembersAsync("n1", 2);
        Assert.Contains("n3 has crashed", string.Join('\n', Machines[0].LogTail(500).Concat(Machines[1].LogTail(500))), StringComparison.Ordinal);
        Machines[2].Start();
        await ReadyAsync(Machines);

        // A firewall says "connection refused" for a node that lives: it is cut off, and has not crashed.
        var seen = (Machines[0].LogTail(10_000).Count, Machines[1].LogTail(10_000).Count);
        await Network.RejectAsync("n3", Cancel);
        await MembersAsync("n1", 2);
        var since = Machines[0].LogTail(10_000).Skip(seen.Item1).Concat(Machines[1].LogTail(10_000).Skip(seen.Item2));
        Assert.DoesNotContain(since, line => line.Contains("n3 has crashed", StringComparison.Ordinal));
        await Eventually.HoldsAsync(() => Machines[2].State == NodeState.Ended, "the minority ends itself");
        await Network.HealAsync(Cancel);
        Machines[2].Start();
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

    /// <summary>The manual's balancer, until it is disposed of; null where there is no such program.</summary>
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

    /// <summary>A second token is added on every machine, given to the clients, and then is the only one.</summary>
    private async Task ChangeTokenAsync()
    {
        const string next = "the-next-token";
        var files = Machines.Select(machine => Path.Combine(Path.GetDirectoryName(machine.Settings)!, "tokens")).ToList();
        foreach (var file in files)
            await File.AppendAllLinesAsync(file, [next], Cancel);
        await TakenByAsync(next, Machines.Count);
        var old = Token;
        // In one step, because the counting client reads this file.
        AtomicFile.WriteAllText(Path.Combine(Authority, "tokens"), next);
        foreach (var file in files)
            await File.WriteAllLinesAsync(file, [next], Cancel);
        await TakenByAsync(old, 0);
    }

    /// <summary>Waits until so many machines take a token.</summary>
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

    /// <summary>A machine is gone with its disk; the manual puts another in its place.</summary>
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

    /// <summary>Counts up, each time under a key of its own at one node after the other, until one says that it is done.</summary>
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

    /// <summary>Counts until it is stopped.</summary>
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
