using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Faults.Control;
using ActorDist.Cluster.Faults.Links;
using ActorDist.Cluster.Faults.Processes;
using ActorDist.Core;
using Akka.Actor;

namespace ActorDist.Cluster.Faults.Palettes;

/// <summary>The <c>fault</c> palette, which injects and removes faults across the cluster.</summary>
internal sealed class FaultPalette(IFaults faults) : CommandPaletteHandler(Definition)
{
    /// <summary>The commands of <c>fault</c>.</summary>
    public static CommandPalette Definition { get; } = new("fault", "injects network, clock and process faults",
    [
        new CommandDefinitionBuilder().WithName("partition")
            .WithDescription("partitions the network into two groups: fault partition -a n1,n2,n3 -b n4,n5")
            .WithArgument(b => Group(b, "a", "one side, names separated by commas").IsMandatory(true).WithDefaultValue("n1,n2,n3"))
            .WithArgument(b => Group(b, "b", "the other side").IsMandatory(true).WithDefaultValue("n4,n5")).Build(),
        new CommandDefinitionBuilder().WithName("isolate").WithDescription("disconnects nodes from all others: fault isolate -n n1")
            .WithArgument(b => b.WithName("nodes").WithDescription("names separated by commas; each is isolated separately")
                .WithSwitch("-n").WithSwitch("-N").WithSwitch("--nodes").IsMandatory(true).WithDefaultValue("n1")).Build(),
        new CommandDefinitionBuilder().WithName("bridge")
            .WithDescription("partitions two groups, with one node connected to both: fault bridge --over n3 -a n1,n2 -b n4,n5")
            .WithArgument(b => b.WithName("over").WithDescription("the node connected to both sides").WithSwitch("-o").WithSwitch("-O").WithSwitch("--over")
                .IsMandatory(true).WithDefaultValue("n3"))
            .WithArgument(b => Group(b, "a", "one side; without -a and -b, the other nodes are split in half by name"))
            .WithArgument(b => Group(b, "b", "the other side")).Build(),
        new CommandDefinitionBuilder().WithName("majorities-ring")
            .WithDescription("connects each node to a different majority").Build(),
        new CommandDefinitionBuilder().WithName("cut")
            .WithDescription("breaks the link between two nodes: fault cut --from n1 --to n4 --one-way")
            .WithArgument(b => Name(b, "from", "the sender").IsMandatory(true).WithDefaultValue("n1"))
            .WithArgument(b => Name(b, "to", "the receiver").IsMandatory(true).WithDefaultValue("n4"))
            .WithArgument(b => OneWay(b, "keeps the opposite direction working")).Build(),
        new CommandDefinitionBuilder().WithName("slow")
            .WithDescription("slows links: fault slow --delay 100ms --jitter 20ms --rate 64KiB --from n1")
            .WithArgument(b => b.WithName("delay").WithDescription($"the added delay, up to {DurationText.Format(LinkRule.MaxDelay)}")
                .WithSwitch("-d").WithSwitch("-D").WithSwitch("--delay"))
            .WithArgument(b => b.WithName("jitter").WithDescription("how much the delay varies, either way")
                .WithSwitch("-j").WithSwitch("-J").WithSwitch("--jitter"))
            .WithArgument(b => b.WithName("rate").WithDescription("bytes per second, such as 64KiB")
                .WithSwitch("-r").WithSwitch("-R").WithSwitch("--rate"))
            .WithArgument(b => b.WithName("loss").WithDescription("the fraction lost, such as 1%; TCP retransmits after 200 ms")
                .WithSwitch("-l").WithSwitch("-L").WithSwitch("--loss"))
            .WithArgument(b => Name(b, "from", "one end; without --from and --to, every link"))
            .WithArgument(b => Name(b, "to", "the other end (default: every other node)"))
            .WithArgument(b => OneWay(b, "slows only frames sent by --from")).Build(),
        new CommandDefinitionBuilder().WithName("mend")
            .WithDescription("heals one link: fault mend --from n1 --to n4")
            .WithArgument(b => Name(b, "from", "one end").IsMandatory(true).WithDefaultValue("n1"))
            .WithArgument(b => Name(b, "to", "the other end").IsMandatory(true).WithDefaultValue("n4"))
            .WithArgument(b => OneWay(b, "heals only the direction from --from to --to")).Build(),
        new CommandDefinitionBuilder().WithName("heal").WithDescription("heals all links; clock skews remain").Build(),
        new CommandDefinitionBuilder().WithName("clock")
            .WithDescription("skews a node's last-write-wins clock: fault clock --node n2 --skew -5s")
            .WithArgument(b => b.WithName("node").WithDescription("the node").WithSwitch("-n").WithSwitch("-N").WithSwitch("--node")
                .IsMandatory(true).WithDefaultValue("n2"))
            .WithArgument(b => b.WithName("skew").WithDescription("the offset from the machine's time; 0 removes it")
                .WithSwitch("-s").WithSwitch("-S").WithSwitch("--skew").IsMandatory(true).WithDefaultValue("250ms")).Build(),
        new CommandDefinitionBuilder().WithName("pause").WithDescription("pauses a node's process for a while: fault pause -n n2 --for 5s")
            .WithArgument(b => b.WithName("node").WithDescription("the node").WithSwitch("-n").WithSwitch("-N").WithSwitch("--node").IsMandatory(true).WithDefaultValue("n2"))
            .WithArgument(b => b.WithName("for").WithDescription($"how long, up to {DurationText.Format(ProcessFault.MaxPause)}").WithSwitch("--for").WithDefaultValues("5s")).Build(),
        new CommandDefinitionBuilder().WithName("kill").WithDescription("kills a node's process, like kill -9: fault kill -n n2")
            .WithArgument(b => b.WithName("node").WithDescription("the node").WithSwitch("-n").WithSwitch("-N").WithSwitch("--node").IsMandatory(true).WithDefaultValue("n2")).Build(),
        new CommandDefinitionBuilder().WithName("status")
            .WithDescription("shows each link's faults and its passed and dropped frames").Build(),
    ]);

    /// <inheritdoc/>
    public override Props HandlerProps => Props.Create(() => new FaultCommands(faults));

    private static ArgumentDefinitionBuilder Group(ArgumentDefinitionBuilder argument, string name, string description) =>
        argument.WithName(name).WithDescription(description).WithSwitch($"-{name}").WithSwitch($"-{name.ToUpperInvariant()}");

    private static ArgumentDefinitionBuilder Name(ArgumentDefinitionBuilder argument, string name, string description) =>
        argument.WithName(name).WithDescription(description).WithSwitch($"--{name}");

    private static ArgumentDefinitionBuilder OneWay(ArgumentDefinitionBuilder argument, string description) =>
        argument.WithName("one-way").WithDescription(description).WithSwitch("--one-way").IsFlag();
}
