using ActorDist.Harness.Links;
using ActorDist.Harness.Nemeses.Clocks;
using ActorDist.Harness.Nemeses.Disks;
using ActorDist.Harness.Nemeses.Links;
using ActorDist.Harness.Nemeses.Machines;
using ActorDist.Harness.Nemeses.Nodes;
using ActorDist.Harness.Runs;

namespace ActorDist.Harness.Nemeses;

/// <summary>The fault catalogue of the soak and the cluster simulator.</summary>
internal static class KnownNemeses
{
    private static readonly (double, double) ClockErrors = (0.1, 100_000);

    /// <summary>Every fault. The simulator can inject all of them.</summary>
    public static IReadOnlyList<Nemesis> Catalogue { get; } =
    [
        OfNode("kill", "Kills a node with SIGKILL and restarts it later.", name => new KilledNode(name)),
        OfNode(
            "restart",
            "Kills a node with SIGKILL and restarts it at once, while its old process is still a member.",
            name => new RestartedNode(name)),
        OfNode("pause", "Pauses a node with SIGSTOP, leaving its connections open, and resumes it later.", name => new PausedNode(name)),
        OfNode("stutter", "Pauses a node repeatedly for 0.5 s, like long garbage collections.", name => new StutteringNode(name)) with
        {
            Amounts = (0.5, 2.5),
        },
        OfNode("wipe", "Kills a node and wipes its disk. It returns as a new replica.", name => new WipedDisk(name)) with
        {
            Alias = "lose-disk",
            LosesDisk = true,
        },
        OfMachines("replace", "Replaces a replica with a new node on an empty disk, then reverses the change.", goes: true, comes: true) with
        {
            Alias = "replace-machines",
            Amounts = ClockErrors,
            ShiftsClock = true,
        },
        OfMachines("grow", "Adds a new node to the replica set, then removes it.", goes: false, comes: true),
        OfMachines("shrink", "Removes a node from the replica set, then adds a new one.", goes: true, comes: false) with
        {
            Alias = "remove-replica",
        },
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
        OfShape("cut", "Partitions a minority from the majority.", Away.Minority, LinkShapes.Cut) with { Alias = "partition" },
        OfShape("one-way", "Drops messages from a minority to the majority, but not in the other direction.", Away.Minority, LinkShapes.OneWay) with
        {
            Alias = "one-way-partition",
        },
        OfShape("isolate", "Partitions one node from all others.", Away.Node, LinkShapes.Isolate),
        OfShape("cut-link", "Cuts the link between two nodes.", Away.NoSide, LinkShapes.OneLink),
        OfShape("bridge", "Partitions two groups, with one node connected to both.", Away.NoSide, LinkShapes.Bridge),
        OfShape("ring", "Connects each node to a different majority.", Away.NoSide, LinkShapes.Ring),
        OfSlowLinks("delay", "Adds 60 ms of latency and 5% loss to every link.", new LinkFault.Slow(Delay: "60ms", Loss: "5%")) with
        {
            Amounts = (0.02, 5),
        },
        OfSlowLinks("throttle", "Limits every link to 64 KiB/s.", new LinkFault.Slow(Rate: "64KiB")),
        OfClock("skew", "Sets a node's last-write-wins clock 5 s back.", name => new WrongClock(name, "-5s")),
        OfClock("jump", "Makes a node's last-write-wins clock jump back and forth by 30 s.", name => new JumpingClock(name)),
        OfNode(
            "faketime", "Uses libfaketime to offset a node's system clock by an hour and make it jump.", name => new FakedTime(name)) with
        {
            Alias = "clock-step",
            Amounts = ClockErrors,
            ShiftsClock = true,
            Lacks = (machine, _) => FakeTimeLibrary.Find(machine) is null ? "libfaketime is not installed (Debian: faketime)" : null,
        },
        new("stop", "Stops a node with SIGTERM and restarts it later.", Away.Node),
        new("reset", "Resets a node's open connections to its peers and clients.", Away.Nobody),
        new("slow-disk", "Delays each fsync of a node.", Away.Nobody) { Amounts = (0.01, 1) },
        new("cancel-change", "Starts to remove a replica, and cancels the change.", Away.Nobody),
        new("remove-wrong-replica", "Wipes a node's disk, and asks to remove a healthy replica by mistake.", Away.Node) { LosesDisk = true },
        new("backup", "Takes a backup. After the run, it wipes all disks and restores the backup while clients run.", Away.Nobody),
        new("restore", "Takes a backup, and later restores it to the running cluster. That must change nothing.", Away.Nobody),
    ];

    /// <summary>The faults that real processes support too.</summary>
    public static IReadOnlyList<Nemesis> All { get; } = [.. Catalogue.Where(nemesis => nemesis.Draw is not null)];

    /// <summary>Their names and aliases.</summary>
    public static IReadOnlyList<string> Names { get; } = [.. All.Select(nemesis => nemesis.Name), .. All.Select(nemesis => nemesis.Alias).OfType<string>()];

    /// <summary>Finds a fault by its name or alias.</summary>
    public static Nemesis? Find(string name) => Catalogue.FirstOrDefault(nemesis =>
        name.Equals(nemesis.Name, StringComparison.OrdinalIgnoreCase) || name.Equals(nemesis.Alias, StringComparison.OrdinalIgnoreCase));

    /// <inheritdoc cref="Find"/>
    public static Nemesis Of(string name) => Find(name) ?? throw new ArgumentException($"'{name}' is not a fault.", nameof(name));

    private static Nemesis OfShape(string name, string does, Away away, Func<IReadOnlyList<string>, IReadOnlyList<string>, BrokenLinks> shape) =>
        OfLinks(name, does, away, (nodes, random) => LinkShapes.Draw(shape, away == Away.Minority ? (nodes.Count - 1) / 2 : 1, nodes, random)) with { Shape = shape };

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

    private static MachineRetirement Drawn(Random random) => random.GetItems(Enum.GetValues<MachineRetirement>(), 1)[0];

    private static Nemesis OfStartAlone(string name, string does, bool isWiped) => OfLinks(name, does, Away.Minority, (nodes, random) =>
    {
        var alone = nodes[random.Next(nodes.Count)];
        return new StartedAlone(alone, [.. nodes.Where(node => !string.Equals(node, alone, StringComparison.Ordinal))], isWiped);
    }) with
    {
        LosesDisk = isWiped,
        // This fault needs downing, as a machine change does. The wiped node bootstraps its own cluster, and the others look for it only
        // after removing its previous incarnation.
        ChangesMachines = isWiped,
    };

    private static Nemesis OfClock(string name, string does, Func<string, Fault> fault) =>
        OfNode(name, does, fault) with { Away = Away.Nobody, Amounts = (0.1, 30), ShiftsClock = true };

    private static Nemesis OfLinks(string name, string does, Away away, Func<IReadOnlyList<string>, Random, Fault> draw) =>
        new(name, does, away, draw) { IsOfLinks = true };

    private static Nemesis OfSlowLinks(string name, string does, LinkFault fault) =>
        OfLinks(name, does, Away.Nobody, (_, _) => new BrokenLinks([fault], does.TrimEnd('.'))) with
        {
            Lacks = (_, world) => string.Equals(world, Worlds.Namespaces, StringComparison.Ordinal) ? NamespaceLinks.NoSlowLinks : null,
        };
}
