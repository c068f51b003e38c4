using Xunit;

namespace ActorDist.SystemTests.Machines;

/// <summary>Three machines discover each other through one DNS name, which the system resolver reads from their hosts files.</summary>
[FullTier]
public sealed class DiscoverySpec : MachinesTest
{
    private const string Name = "nodes.example";

    [Fact]
    public async Task Should_form_one_cluster_through_a_dns_name_and_never_a_second_one()
    {
        await DoAsync(MachineNetwork.Desk, ["actordist init --node n1=node1.example --node n2=node2.example --node n3=node3.example"]);
        await Network.NameAsync(Name, MachineNetwork.Names, Cancel);
        var machines = Prepare(MachineNetwork.Names);
        Assert.Contains($"dns:{Name} has 10.77.0.1, 10.77.0.2, 10.77.0.3", await DoAsync("n3", [$"actordist check --config /etc/actordist/node.conf --discovery dns:{Name}"]), StringComparison.Ordinal);

        Start(machines[2]);
        await SaysAsync("n3", "2 of 3 discovered nodes do not answer");
        Start(machines[1]);
        await SaysAsync("n2", "1 of 3 discovered nodes do not answer");
        Start(machines[0]);
        await ReadyAsync(machines);
        await MembersAsync("n2", 3);

        // After a full restart, the disks bring the nodes back into the same cluster.
        await CurlAsync("n1", "/v1/registers/color", "-X", "PUT", "-d", "green");
        foreach (var machine in machines)
            await machine.KillAsync(Cancel);
        foreach (var machine in machines)
            Start(machine);
        await ReadyAsync(machines);
        Assert.Equal("green", await CurlAsync("n3", "/v1/registers/color"));

        // The node that bootstrapped the cluster returns with an empty disk, while a firewall blocks it from the others.
        await machines[0].KillAsync(Cancel);
        await MembersAsync("n2", 2);
        Directory.Delete(machines[0].DataFolder, recursive: true);
        await Network.RejectAsync("n1", Cancel);
        Start(machines[0]);
        await SaysAsync("n1", "2 of 3 discovered nodes do not answer");
        await Network.HealAsync(Cancel);
        await MembersAsync("n2", 3);
        await MembersAsync("n1", 3);
    }

    private static void Start(Machine machine) => machine.Start("--discovery", $"dns:{Name}");

    private async Task SaysAsync(string name, string reason)
    {
        var last = "";
        await Eventually.HoldsAsync(
            async () => (last = await TryCurlAsync(name, "/ready", "--no-fail-with-body")).Contains(reason, StringComparison.Ordinal),
            () => $"{name} says '{reason}': {last}");
    }
}
