using ActorDist.Testbed.Processes;

namespace ActorDist.SystemTests.Machines;

/// <summary>
/// A private network of test machines. Each is a network namespace with an address and a host name. A bridge joins them to one more
/// namespace for clients. The network is invisible from outside, and is removed after the test.
/// </summary>
internal sealed class MachineNetwork : IAsyncDisposable
{
    /// <summary>The namespace in which operators' commands and clients run.</summary>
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

    /// <summary>A spare machine, to replace one that is lost.</summary>
    public static string Spare => "n4";

    /// <summary>All machines, including a second spare.</summary>
    public static IReadOnlyList<string> All { get; } = [.. Names, Spare, "n5"];

    /// <summary>Creates the network.</summary>
    /// <exception cref="ClusterException">The process lacks the privileges, or a command is missing.</exception>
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

            // Check that iptables works before any node is started.
            await network.RunAsync(Names[0], cancellation, "iptables", "-w", "-L", "INPUT", "-n");
            return network;
        }
        catch
        {
            await network.DisposeAsync();
            throw;
        }
    }

    /// <summary>A machine's host name.</summary>
    public static string HostOf(string name) => $"node{name[1..]}.example";

    /// <summary>The prefix that runs a command on a machine.</summary>
    public string[] On(string name) =>
    [
        "ip", "netns", "exec", NamespaceOf(name),
        "unshare", "--mount", "sh", "-c", "mount -n --bind \"$0\" /etc/hosts && exec \"$@\"", HostsOf(name),
    ];

    /// <summary>The file that a machine sees as /etc/hosts.</summary>
    public string HostsOf(string name) => _hosts[NamespaceOf(name)];

    /// <summary>Runs a command on a machine.</summary>
    /// <returns>The command's output.</returns>
    /// <exception cref="ClusterException">The command failed. The message contains its output.</exception>
    public Task<string> RunAsync(string name, CancellationToken cancellation, params string[] words) =>
        Tool.RunAsync(cancellation, [.. On(name), .. words]);

    /// <summary>Firewalls a machine. Its connections are rejected by ICMP, even though a process is listening.</summary>
    public async Task RejectAsync(string name, CancellationToken cancellation)
    {
        foreach (var other in All.Where(other => !string.Equals(other, name, StringComparison.Ordinal)))
        {
            await RunAsync(name, cancellation, "iptables", "-w", "-A", "INPUT", "-p", "tcp", "-s", AddressOf(other), "-j", "REJECT");
            await RunAsync(other, cancellation, "iptables", "-w", "-A", "INPUT", "-p", "tcp", "-s", AddressOf(name), "-j", "REJECT");
        }
    }

    /// <summary>Adds a DNS name that resolves to all the given machines.</summary>
    public async Task NameAsync(string name, IEnumerable<string> machines, CancellationToken cancellation)
    {
        var lines = machines.Select(machine => $"{AddressOf(machine)} {name}").ToList();
        foreach (var place in _made)
            await File.AppendAllLinesAsync(_hosts[place], lines, cancellation);
    }

    /// <summary>Removes all firewall rules.</summary>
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
