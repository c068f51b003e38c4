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
        OfNode("kill", "A node is ended by SIGKILL, and started later.", name => new KilledNode(name)),
        OfNode("restart", "A node is ended by SIGKILL, and started at once, while the others still believe in its last start.", name => new RestartedNode(name)),
        OfNode("pause", "A node stands still by SIGSTOP, with its connections open, and goes on later.", name => new PausedNode(name)),
        OfNode("stutter", "A node is paused repeatedly for 0.5 s, as by long garbage collections.", name => new StutteringNode(name)),
        OfNode("wipe", "A node is killed and its disk lost; it comes back with an empty one, as another replica.", name => new WipedDisk(name)) with
        {
            LosesDisk = true,
        },
        OfMachines("replace", "A node goes for good, and a new one on an empty disk takes its place among the replicas; then the other way round.", goes: true, comes: true),
        OfMachines("grow", "A new node becomes one more replica, and goes again.", goes: false, comes: true),
        OfMachines("shrink", "A node is removed from the replicas and goes for good; then a new one comes.", goes: true, comes: false),
        OfStartAlone("restart-alone", "A node is cut off, killed and started again while nobody hears it.", isWiped: false),
        OfStartAlone("wipe-alone", "The same on an empty disk: what it founds alone must not last.", isWiped: true),
        OfNode("full-disk", "The disk of a node fills up; it must take nothing in, and go on by itself when there is room again.", name => new FullDisk(name)) with
        {
            Lacks = (machine, _) => DiskImage.Lack(machine),
        },
        OfNode("power-loss", "A node loses its power, and with it what it had not synced; it must start, and have lost nothing.", name => new PowerLoss(name)) with
        {
            Lacks = (machine, _) => DiskImage.Lack(machine),
        },
        new(
            "blackout", "All nodes lose their power at once; together they must start, and have lost nothing.", Away.Everybody,
            (nodes, _) => new PowerLoss([.. nodes.Order(StringComparer.Ordinal)]))
        {
            Lacks = (machine, _) => DiskImage.Lack(machine),
        },
        OfNode("torn-log", "A node is killed in the middle of a write to its log; it must start, and have lost nothing.", name => new TornLog(name)),
        OfNode(
            "damaged-log", "A byte of what a killed node had acknowledged changes on its disk; it must refuse to start, and comes back with an empty one.",
            name => new DamagedLog(name)) with
        {
            LosesDisk = true,
        },
        OfLinks("cut", "A minority and the others do not hear each other.", Away.Minority, LinkShapes.Cut),
        OfLinks("one-way", "What a minority sends to the others is lost, and not what they send.", Away.Minority, LinkShapes.OneWay),
        OfLinks("isolate", "One node and the others do not hear each other.", Away.Node, LinkShapes.Isolate),
        OfLinks("bridge", "Two sides hear one node in common, and not each other.", Away.NoSide, LinkShapes.Bridge),
        OfLinks("ring", "Each node hears a majority, and no two the same.", Away.NoSide, LinkShapes.Ring),
        OfSlowLinks("delay", "Every link takes 60 ms and loses one frame in twenty.", new LinkFault.Slow(Delay: "60ms", Loss: "5%")),
        OfSlowLinks("throttle", "Every link carries 64 KiB a second.", new LinkFault.Slow(Rate: "64KiB")),
        OfClock("skew", "The clock that last-write-wins reads is 5 s slow at a node, by the node's own switch.", name => new WrongClock(name, "-5s")),
        OfClock("jump", "The same clock jumps half a minute forth and back, again and again.", name => new JumpingClock(name)),
        OfNode(
            "faketime", "The system's clock is an hour wrong for a node's process, and jumps, by libfaketime.", name => new FakedTime(name)) with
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
            Lacks = (_, world) => comes && string.Equals(world, Worlds.Namespaces, StringComparison.Ordinal) ? "a new machine has no network there" : null,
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
