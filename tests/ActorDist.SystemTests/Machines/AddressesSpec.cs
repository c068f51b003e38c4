using Xunit;

namespace ActorDist.SystemTests.Machines;

/// <summary>n1 has A and AAAA records but listens on IPv4. n2 cannot resolve its own name. n3 has an IPv6 address and port 443.</summary>
[FullTier]
public sealed class AddressesSpec : MachinesTest
{
    [Fact]
    public async Task Should_bootstrap_and_tell_a_pause_from_a_crash()
    {
        Assert.SkipUnless(System.Net.Sockets.Socket.OSSupportsIPv6, "This machine has no IPv6.");
        foreach (var name in MachineNetwork.Names)
        {
            await Network.RunAsync(name, Cancel, "ip", "addr", "add", $"2001:db8::{name[1..]}/64", "dev", "eth0", "nodad");
            var n2 = name is "n2" ? "" : "10.77.0.2 node2.example";
            await File.WriteAllLinesAsync(Network.HostsOf(name), ["2001:db8::1 node1.example", "10.77.0.1 node1.example", n2], Cancel);
        }

        await DoAsync(MachineNetwork.Desk, ["actordist init --node n1=node1.example --node n2=node2.example --node n3=2001:db8::3"]);
        var nodes = Prepare(MachineNetwork.Names);
        // Only crash evidence may remove a member.
        string[] patient =
        [
            "--set", "akka.cluster.split-brain-resolver.stable-after=1h", "--set", "actordist.takeover.early-minority.enabled=off",
        ];
        nodes[0].Start(patient);
        nodes[1].Start(patient);
        nodes[2].Start([.. patient, "--http", "443"]);
        await ReadyAsync(nodes.Take(2));
        Assert.Contains("[2001:db8::3]:443", await CurlAsync("n1", "/cluster/members"), StringComparison.Ordinal);
        foreach (var node in nodes)
        {
            foreach (var peer in nodes.Where(peer => peer != node))
                await LoggedAsync(node, $"Crash detection for {peer.Name} uses");
        }

        await nodes[0].PauseAsync(Cancel);
        await LoggedAsync(nodes[1], "n1 may be alive");
        await nodes[0].ResumeAsync(Cancel);
        await ReadyAsync(nodes.Take(2));

        await nodes[1].KillAsync(Cancel);
        await LoggedAsync(nodes[0], "n2 has crashed");
        await MembersAsync("n1", 2);
    }
}
