using ActorDist.Testbed.Processes;

namespace ActorDist.SystemTests.Machines;

/// <summary>
/// Three machines of a test's own: network namespaces with an address and a name each, and one more for those who use them, joined by a
/// bridge. Nothing of it is seen outside, and all of it goes with the test.
/// </summary>
internal sealed class MachineNetwork : IAsyncDisposable
{
    /// <summary>Where people and programs are that use the cluster.</summary>
    public const string Desk = "desk";

    private const string Net = "10.77.0.";
    private const int DeskNumber = 254;
    private readonly string _prefix = $"actordist-{Environment.ProcessId}-";
    private readonly List<string> _made = [];
    private readonly TemporaryDirectory _hosts = new();

    private MachineNetwork()
    {
    }

    /// <summary>The names of the machines.</summary>
    public static IReadOnlyList<string> Names { get; } = ["n1", "n2", "n3"];

    /// <summary>One more that is there when another burns.</summary>
    public static string Spare => "n4";

    /// <summary>All machines, including a second spare.</summary>
    public static IReadOnlyList<string> All { get; } = [.. Names, Spare, "n5"];

    /// <summary>Makes it.</summary>
    /// <exception cref="ClusterException">There is no right to, or a command is missing.</exception>
    public static async Task<MachineNetwork> CreateAsync(CancellationToken cancellation)
    {
        var network = new MachineNetwork();
        try
        {
            await network.AddAsync(Desk, cancellation);
            await network.RunAsync(Desk, cancellation, "ip", "link", "add", "machines", "type", "bridge");
            await network.RunAsync(Desk, cancellation, "ip", "addr", "add", $"{Net}{DeskNumber}/24", "dev", "machines");
            await network.RunAsync(Desk, cancellation, "ip", "link", "set", "machines", "up");
            foreach (var (name, number) in All.Select((name, index) => (name, index + 1)))
            {
                await network.AddAsync(name, cancellation);
                await network.RunAsync(Desk, cancellation, "ip", "link", "add", name, "type", "veth", "peer", "name", "eth0", "netns", network.NamespaceOf(name));
                await network.RunAsync(Desk, cancellation, "ip", "link", "set", name, "master", "machines", "up");
                await network.RunAsync(name, cancellation, "ip", "addr", "add", $"{Net}{number}/24", "dev", "eth0");
                await network.RunAsync(name, cancellation, "ip", "link", "set", "eth0", "up");
            }

            // Whether links can be cut is found out before nodes are started.
            await network.RunAsync(Names[0], cancellation, "iptables", "-w", "-L", "INPUT", "-n");
            return network;
        }
        catch
        {
            await network.DisposeAsync();
            throw;
        }
    }

    /// <summary>What the others know a machine by.</summary>
    public static string HostOf(string name) => $"node{name[1..]}.example";

    /// <summary>What stands before a command that runs on a machine.</summary>
    public string[] On(string name) =>
    [
        "ip", "netns", "exec", NamespaceOf(name),
        "unshare", "--mount", "sh", "-c", "mount -n --bind \"$0\" /etc/hosts && exec \"$@\"", HostsOf(name),
    ];

    /// <summary>The file that a machine sees as /etc/hosts.</summary>
    public string HostsOf(string name) => _hosts[NamespaceOf(name)];

    /// <summary>Runs a command on a machine.</summary>
    /// <returns>What it printed.</returns>
    /// <exception cref="ClusterException">It failed; the message has what it said.</exception>
    public Task<string> RunAsync(string name, CancellationToken cancellation, params string[] words) =>
        Tool.RunAsync(cancellation, [.. On(name), .. words]);

    /// <summary>Puts a firewall around a machine that says no: connections are refused by ICMP, whoever listens behind it.</summary>
    public async Task RejectAsync(string name, CancellationToken cancellation)
    {
        foreach (var other in All.Where(other => !string.Equals(other, name, StringComparison.Ordinal)))
        {
            await RunAsync(name, cancellation, "iptables", "-w", "-A", "INPUT", "-p", "tcp", "-s", AddressOf(other), "-j", "REJECT");
            await RunAsync(other, cancellation, "iptables", "-w", "-A", "INPUT", "-p", "tcp", "-s", AddressOf(name), "-j", "REJECT");
        }
    }

    /// <summary>Gives machines one more name that all of them have.</summary>
    public async Task NameAsync(string name, IEnumerable<string> machines, CancellationToken cancellation)
    {
        var lines = machines.Select(machine => $"{AddressOf(machine)} {name}").ToList();
        foreach (var place in _made)
            await File.AppendAllLinesAsync(_hosts[place], lines, cancellation);
    }

    /// <summary>Takes all firewalls away.</summary>
    public async Task HealAsync(CancellationToken cancellation)
    {
        foreach (var name in All)
            await RunAsync(name, cancellation, "iptables", "-w", "-F");
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        foreach (var name in _made)
        {
            await Tool.RunAsync(CancellationToken.None, "ip", "netns", "del", name);
        }

        _made.Clear();
        _hosts.Dispose();
    }

    private static string AddressOf(string name) => $"{Net}{All.ToList().IndexOf(name) + 1}";

    private string NamespaceOf(string name) => _prefix + name;

    private async Task AddAsync(string name, CancellationToken cancellation)
    {
        var inside = NamespaceOf(name);
        await Tool.RunAsync(cancellation, "ip", "netns", "add", inside);
        _made.Add(inside);
        await File.WriteAllLinesAsync(
            HostsOf(name), ["127.0.0.1 localhost", .. All.Select(known => $"{AddressOf(known)} {HostOf(known)}")], cancellation);
        await RunAsync(name, cancellation, "ip", "link", "set", "lo", "up");
    }
}
