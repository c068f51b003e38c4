using ActorDist.Lab.Experiments;
using ActorDist.Lab.Nemeses.Clocks;
using ActorDist.Lab.Nemeses.Disks;
using ActorDist.Lab.Nemeses.Links;
using ActorDist.Lab.Nemeses.Machines;
using ActorDist.Lab.Nemeses.Nodes;
using ActorDist.Testbed.Links;

namespace ActorDist.Lab.Nemeses;

/// <summary>All nemeses.</summary>
internal static class KnownNemeses
{
    /// <summary>In the order in which people are shown them.</summary>
    public static IReadOnlyList<Nemesis> All { get; } =
    [
        OfNode("kill", "Kills a node with SIGKILL and restarts it later.", name => new KilledNode(name)),
        OfNode(
            "restart",
            "Kills a node with SIGKILL and restarts it at once, while its old process is still a member.",
            name => new RestartedNode(name)),
        OfNode("pause", "Pauses a node with SIGSTOP, leaving its connections open, and resumes it later.", name => new PausedNode(name)),
        OfNode("stutter", "Pauses a node repeatedly for 0.5 s, like long garbage collections.", name => new StutteringNode(name)),
        OfNode("wipe", "Kills a node and wipes its disk. It returns as a new replica.", name => new WipedDisk(name)) with
        {
            LosesDisk = true,
        },
        OfMachines("replace", "Replaces a replica with a new node on an empty disk, then reverses the change.", goes: true, comes: true),
        OfMachines("grow", "Adds a new node to the replica set, then removes it.", goes: false, comes: true),
        OfMachines("shrink", "Removes a node from the replica set, then adds a new one.", goes: true, comes: false),
        OfStartAlone("restart-alone", "Isolates a node, kills it and restarts it while it is still isolated.", isWiped: false),
        OfStartAlone(
            "wipe-alone",
            "Restarts an isolated node on an empty disk. Any cluster that it forms alone must not survive the heal.",
            isWiped: true),
        OfNode(
            "full-disk",
            "Fills a node's disk. The node must stop storing writes, and recover when space is freed.",
            name => new FullDisk(name)) with
        {
            Lacks = (machine, _) => DiskImage.Lack(machine),
        },
        OfNode(
            "power-loss",
            "Cuts a node's power, discarding unsynced data. It must restart with every acknowledged write.",
            name => new PowerLoss(name)) with
        {
            Lacks = (machine, _) => DiskImage.Lack(machine),
        },
        new(
            "blackout", "Cuts the power of all nodes at once. They must restart with every acknowledged write.", Away.Everybody,
            (nodes, _) => new PowerLoss([.. nodes.Order(StringComparer.Ordinal)]))
        {
            Lacks = (machine, _) => DiskImage.Lack(machine),
        },
        OfNode(
            "torn-log",
            "Kills a node in the middle of a log write. It must restart with every acknowledged write.",
            name => new TornLog(name)),
        OfNode(
            "damaged-log",
                "Kills a node and corrupts a byte of its acknowledged data. It must refuse to start, and then returns with an empty disk.",
            name => new DamagedLog(name)) with
        {
            LosesDisk = true,
        },
        OfLinks("cut", "Partitions a minority from the majority.", Away.Minority, LinkShapes.Cut),
        OfLinks(
            "one-way", "Drops messages from a minority to the majority, but not in the other direction.", Away.Minority, LinkShapes.OneWay),
        OfLinks("isolate", "Partitions one node from all others.", Away.Node, LinkShapes.Isolate),
        OfLinks("bridge", "Partitions two groups, with one node connected to both.", Away.NoSide, LinkShapes.Bridge),
        OfLinks("ring", "Connects each node to a different majority.", Away.NoSide, LinkShapes.Ring),
        OfSlowLinks("delay", "Adds 60 ms of latency and 5% loss to every link.", new LinkFault.Slow(Delay: "60ms", Loss: "5%")),
        OfSlowLinks("throttle", "Limits every link to 64 KiB/s.", new LinkFault.Slow(Rate: "64KiB")),
        OfClock("skew", "Sets a node's last-write-wins clock 5 s back.", name => new WrongClock(name, "-5s")),
        OfClock("jump", "Makes a node's last-write-wins clock jump back and forth by 30 s.", name => new JumpingClock(name)),
        OfNode(
            "faketime", "Uses libfaketime to offset a node's system clock by an hour and make it jump.", name => new FakedTime(name)) with
        {
            Lacks = (machine, _) => FakeTimeLibrary.Find(machine) is null ? "libfaketime is not installed (Debian: faketime)" : null,
        },
    ];

    /// <summary>Their names.</summary>
    public static IReadOnlyList<string> Names { get; } = [.. All.Select(nemesis => nemesis.Name)];

    /// <summary>That of a name.</summary>
    public static Nemesis Of(string name) => All.Single(nemesis => string.Equals(nemesis.Name, name, StringComparison.Ordinal));

    private static Nemesis OfNode(string name, string does, Func<string, Fault> fault) =>
        new(name, does, Away.Node, (nodes, random) => fault(nodes[random.Next(nodes.Count)]));

    private static Nemesis OfMachines(string name, string does, bool goes, bool comes) =>
        new(name, does, Away.Node, (nodes, random) => new ChangedMachines(goes ? nodes[random.Next(nodes.Count)] : null, comes, (Drawn(random), Drawn(random))))
        {
            ChangesMachines = true,
            LosesDisk = true,
            Lacks = (_, world) => comes && string.Equals(world, Worlds.Namespaces, StringComparison.Ordinal)
                ? "added nodes have no network namespace"
                : null,
        };

    private static Farewell Drawn(Random random) => random.GetItems(Enum.GetValues<Farewell>(), 1)[0];

    private static Nemesis OfStartAlone(string name, string does, bool isWiped) => OfLinks(name, does, Away.Minority, (nodes, random) =>
    {
        var alone = nodes[random.Next(nodes.Count)];
        return new StartedAlone(alone, [.. nodes.Where(node => !string.Equals(node, alone, StringComparison.Ordinal))], isWiped);
    }) with
    {
        LosesDisk = isWiped,
        // It founds a cluster, whose node the others look for only once they have removed the last start.
        ChangesMachines = isWiped,
    };

    private static Nemesis OfClock(string name, string does, Func<string, Fault> fault) => OfNode(name, does, fault) with { Away = Away.Nobody };

    private static Nemesis OfLinks(string name, string does, Away away, Func<IReadOnlyList<string>, Random, Fault> draw) =>
        new(name, does, away, draw) { IsOfLinks = true };

    private static Nemesis OfSlowLinks(string name, string does, LinkFault fault) =>
        OfLinks(name, does, Away.Nobody, (_, _) => new BrokenLinks([fault], does.TrimEnd('.'))) with
        {
            Lacks = (_, world) => string.Equals(world, Worlds.Namespaces, StringComparison.Ordinal) ? NamespaceLinks.NoSlowLinks : null,
        };
}
