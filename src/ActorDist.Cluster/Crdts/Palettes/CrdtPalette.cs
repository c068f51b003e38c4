using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Events.Tracing;
using Akka.Actor;

namespace ActorDist.Cluster.Crdts.Palettes;

/// <summary>The <c>crdt</c> palette, which reads and updates CRDTs from the command line.</summary>
internal sealed class CrdtPalette(ICrdts crdts) : CommandPaletteHandler(Definition)
{
    /// <summary>The commands of <c>crdt</c>.</summary>
    public static CommandPalette Definition { get; } = new("crdt", "CRDTs: values that any node can update and that merge automatically",
    [
        new CommandDefinitionBuilder().WithName("types").WithDescription("lists the types and their operations").Build(),
        new CommandDefinitionBuilder().WithName("list").WithDescription("lists the CRDTs known to this node").Build(),
        Change("create", "creates an empty CRDT: crdt create -k hits -t pncounter").Build(),
        Relative("inc", "adds to a counter: crdt inc -k hits -t pncounter -b 5").WithArgument(By).WithArgument(Path).Build(),
        Relative("dec", "subtracts from a counter").WithArgument(By).WithArgument(Path).Build(),
        Change("reset", "resets a resettable counter; concurrent increments survive").Build(),
        Relative("transfer", "gives rights of a bounded counter to another node: crdt transfer -k stock -n n2 -b 3")
            .WithArgument(b => b.WithName("node").WithDescription("the node that gets them").WithSwitch("-n").WithSwitch("-N").WithSwitch("--node").IsMandatory(true))
            .WithArgument(By).Build(),
        Change("add", "adds an element to a set or a vertex to a graph: crdt add -k cart -t aw-set -e milk")
            .WithArgument(b => Element(b, true)).WithArgument(Path).WithArgument(From).WithArgument(To).Build(),
        Change("remove", "removes an element, a vertex, an edge, or with -p a field of a map")
            .WithArgument(b => Element(b, false)).WithArgument(Path).WithArgument(From).WithArgument(To)
            .WithArgument(b => b.WithName("field").WithDescription("the type of the field: set, register, flag, counter, map").WithSwitch("--field")).Build(),
        Change("set", "writes a register: crdt set -k title -t mv-register -v hello")
            .WithArgument(b => b.WithName("value").WithDescription("text, or a number").WithSwitch("-v").WithSwitch("-V").WithSwitch("--value").IsMandatory(true))
            .WithArgument(Path).Build(),
        Change("enable", "turns a flag on").WithArgument(Path).Build(),
        Change("disable", "turns a flag off").WithArgument(Path).Build(),
        Change("edge", "adds an edge to a graph: crdt edge -k deps -t aw-graph --from a --to b").WithArgument(From).WithArgument(To).Build(),
        Relative("edit", "edits a text: crdt edit -k note -t text -i 0 -x 3 -s bye")
            .WithArgument(b => b.WithName("index").WithDescription("the position, in UTF-16 code units").WithSwitch("-i").WithSwitch("-I").WithSwitch("--index").WithDefaultValue("0"))
            .WithArgument(b => b.WithName("delete").WithDescription("the number of UTF-16 code units to delete").WithSwitch("-x").WithSwitch("-X").WithSwitch("--delete").WithDefaultValue("0"))
            .WithArgument(b => b.WithName("insert").WithDescription("what comes").WithSwitch("-s").WithSwitch("-S").WithSwitch("--insert").WithDefaultValue(""))
            .Build(),
        Named("get", "shows the value: crdt get -k hits").WithArgument(b => b.WithName("from")
                .WithDescription("the read level: local, majority, all").WithSwitch("-r").WithSwitch("-R").WithSwitch("--read")
                .WithDefaultValues("majority", "local", "all"))
            .WithArgument(b => b.WithName("raw").WithDescription("shows the internal state: dots, tombstones and per-node counts").WithSwitch("--raw").IsFlag()).Build(),
        Named("watch", "streams each new value and the nodes that changed it").IsStreaming()
            .WithArgument(b => b.WithName("after").WithSwitch("--after")
                .WithDescription("resumes after the row with this id; pbm adds it when it continues on another node"))
            .Build(),
        Change("delete", "deletes a CRDT permanently; its name cannot be reused").Build(),
    ]);

    /// <summary>Null in a host without registers, which cannot store idempotency keys.</summary>
    internal KeyedCrdtChanges? Keyed { get; init; }

    /// <inheritdoc />
    public override Props HandlerProps => TracedCommands.Around(Props.Create(() => new CrdtCommands(crdts, Keyed)), "crdt");

    private static CommandDefinitionBuilder Named(string name, string description) => new CommandDefinitionBuilder().WithName(name).WithDescription(description)
        .WithArgument(b => b.WithName("key").WithDescription("the object's name").WithSwitch("-k").WithSwitch("-K").WithSwitch("--key").IsMandatory(true))
        .WithArgument(b => b.WithName("type").WithDescription("its type; optional if the CRDT exists")
            .WithSwitch("-t").WithSwitch("-T").WithSwitch("--type"));

    private static CommandDefinitionBuilder Change(string name, string description) => Named(name, description)
        .WithArgument(b => b.WithName("level").WithDescription("the nodes that must store the update before the reply: local, majority, all")
            .WithSwitch("-w").WithSwitch("-W").WithSwitch("--write").WithDefaultValues("majority", "local", "all"))
        .WithArgument(TracedCommands.Flag);

    private static CommandDefinitionBuilder Relative(string name, string description) =>
        Change(name, description).WithArgument(KeyedCrdtChanges.Id);

    private static void By(ArgumentDefinitionBuilder argument) =>
        argument.WithName("by").WithDescription("how much").WithSwitch("-b").WithSwitch("-B").WithSwitch("--by").WithDefaultValue("1");

    private static void Path(ArgumentDefinitionBuilder argument) =>
        argument.WithName("path").WithDescription("the path of a field in a map, separated by slashes").WithSwitch("-p").WithSwitch("-P").WithSwitch("--path");

    private static void Element(ArgumentDefinitionBuilder argument, bool mandatory) =>
        argument.WithName("element").WithDescription("the element or vertex").WithSwitch("-e").WithSwitch("-E").WithSwitch("--element").IsMandatory(mandatory);

    private static void From(ArgumentDefinitionBuilder argument) =>
        argument.WithName("from").WithDescription("the edge's source; in a dag, the new vertex's predecessor").WithSwitch("--from");

    private static void To(ArgumentDefinitionBuilder argument) =>
        argument.WithName("to").WithDescription("the edge's target; in a dag, the new vertex's successor").WithSwitch("--to");
}
