using ActorDist.SystemTests.Machines;
using Xunit;

namespace ActorDist.SystemTests.Transport;

/// <summary>Replica streams between two network namespaces. With two replicas, every write needs both directions of the link.</summary>
[FullTier]
public sealed class ReplicaStreamsSpec : MachinesTest
{
    private const string Init = "init --node n1=node1.example --node n2=node2.example";

    private static readonly string[] NoDowning =
    [
        "--set", "akka.cluster.failure-detector.acceptable-heartbeat-pause=1h", "--set", "actordist.takeover.evidence=off",
    ];

    private int _writes;

    [Fact]
    public async Task Should_fall_back_while_the_port_is_blocked_or_a_certificate_is_foreign()
    {
        await DoAsync(MachineNetwork.Desk, [$"actordist {Init}", $"actordist {Init} --folder foreign"]);
        var machines = Prepare("n1", "n2");
        await FirewallAsync("-A");
        foreach (var machine in machines)
            machine.Start(NoDowning);
        await ReadyAsync(machines);
        await LogsAsync(machines[0], "The replica stream to n2 at node2.example:4055 is down: no answer");
        await ReplicatesAsync(connected: 0, fallbacks: 1);

        await FirewallAsync("-D");
        await ReplicatesAsync(connected: 1, fallbacks: 0);
        await LogsAsync(machines[0], "is connected again");

        // The firewall now drops the packets of open streams. Akka.Remote keeps its connection, so only streams see the new certificate.
        await FirewallAsync("-A");
        await DoAsync(MachineNetwork.Desk, [
            "cat foreign/n2/authority.pem >> actordist-cluster/n2/authority.pem",
            "cp foreign/n2/node.key foreign/n2/node.pem actordist-cluster/n2/",
        ]);
        await ReplicatesAsync(connected: 0, fallbacks: 1);
        await FirewallAsync("-D");
        await LogsAsync(machines[0], "Rejected a replica stream from 10.77.0.2: its certificate");

        await DoAsync(MachineNetwork.Desk, ["cp actordist-cluster/n1/authority.pem actordist-cluster/n2/", "actordist init --renew"]);
        await ReplicatesAsync(connected: 1, fallbacks: 0);
    }

    [Fact]
    public async Task Should_use_remoting_with_a_peer_that_has_no_streams()
    {
        await DoAsync(MachineNetwork.Desk, [$"'{Machine.Executable}' {Init}"]);
        var machines = Prepare("n1", "n2");
        machines[0].Start(NoDowning);
        machines[1].Start([.. NoDowning, "--set", "actordist.registers.channel=akka"]);

        await ReadyAsync(machines);
        await ReplicatesAsync(connected: 0, fallbacks: 0);
    }

    private static Task LogsAsync(Machine machine, string text) => Eventually.HoldsAsync(
        () => machine.LogTail(1000).Any(line => line.Contains(text, StringComparison.Ordinal)), $"{machine.Name} logs '{text}'");

    private async Task FirewallAsync(string action)
    {
        foreach (var machine in Machines)
            await Network.RunAsync(machine.Name, Cancel, "iptables", "-w", action, "INPUT", "-p", "tcp", "--dport", "4055", "-j", "DROP");
    }

    /// <summary>Waits for n1's stream gauges, then writes and reads both stores through n1.</summary>
    private async Task ReplicatesAsync(int connected, int fallbacks)
    {
        string[] gauges = [];
        await Eventually.HoldsAsync(
            async () =>
            {
                gauges = [.. (await TryCurlAsync("n1", "/metrics")).Split('\n')
                    .Where(line => line.StartsWith("actordist_replica_streams_", StringComparison.Ordinal)).Order(StringComparer.Ordinal)];
                return gauges.Select(line => int.Parse(line.Split(' ')[1])).SequenceEqual([connected, fallbacks]);
            },
            () => $"n1 has {connected} connected peers and {fallbacks} fallbacks: {string.Join("; ", gauges)}");

        var key = $"key-{++_writes}";
        foreach (var route in (string[])[$"/v1/registers/{key}", $"/v1/quorum/lww/{key}"])
        {
            await CurlAsync("n1", route, "--max-time", "30", "-X", "PUT", "-d", key);
            Assert.Equal(key, await CurlAsync("n1", route, "--max-time", "30"));
        }
    }
}
