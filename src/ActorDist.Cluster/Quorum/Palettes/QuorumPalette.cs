using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Events.Tracing;
using Akka.Actor;

namespace ActorDist.Cluster.Quorum.Palettes;

/// <summary>The <c>quorum</c> palette, which accesses the quorum store from the command line.</summary>
internal sealed class QuorumPalette(IQuorum quorum, IQuorumReplicas replicas) : CommandPaletteHandler(Definition)
{
    /// <summary>The commands of <c>quorum</c>.</summary>
    public static CommandPalette Definition { get; } = new("quorum", "the quorum store: tunable n, r, w; concurrent writes are kept as siblings",
    [
        Read(new CommandDefinitionBuilder().WithName("get")
            .WithDescription("the values, their clock and the context that replaces them: quorum get -k cart/alice -r 2")).Build(),
        Write(new CommandDefinitionBuilder().WithName("put")
            .WithDescription("writes a value; without a context it becomes a sibling: quorum put -k cart/alice -v milk"))
            .WithArgument(b => Value(b).IsMandatory(true)).WithArgument(b => Context(b, "the context of a get, whose values this put replaces")).Build(),
        Write(new CommandDefinitionBuilder().WithName("delete").WithDescription("deletes the values in a context; concurrent values remain"))
            .WithArgument(b => Context(b, "the context of a get, whose values are deleted").IsMandatory(true)).Build(),
        Read(new CommandDefinitionBuilder().WithName("siblings")
            .WithDescription("every sibling with its dot, and what each replica holds")).Build(),
        Write(new CommandDefinitionBuilder().WithName("resolve")
            .WithDescription("replaces the siblings that you saw: quorum resolve -k cart/alice --seen n1:1,n2:1 --pick n2:1"))
            .WithArgument(b => Value(b))
            .WithArgument(b => b.WithName("pick").WithDescription("the dot of the sibling to keep, or with --context its number")
                .WithSwitch("-p").WithSwitch("-P").WithSwitch("--pick"))
            .WithArgument(b => b.WithName("seen").WithDescription("the dots of all siblings, separated by commas").WithSwitch("--seen"))
            .WithArgument(b => Context(b, "the context of the get that showed the siblings, instead of --seen"))
            .WithArgument(Replies).Build(),
        new CommandDefinitionBuilder().WithName("repair")
            .WithDescription("runs anti-entropy between all replicas now").Build(),
        new CommandDefinitionBuilder().WithName("hints").WithDescription("shows the writes waiting for hinted hand-off").Build(),
        new CommandDefinitionBuilder().WithName("preflist").WithDescription("shows a key's preference list: primaries, then fallbacks")
            .WithArgument(Key).Build(),
        new CommandDefinitionBuilder().WithName("stat").WithDescription("shows each replica's activity, repairs and traffic").Build(),
    ]);

    /// <inheritdoc />
    public override Props HandlerProps => TracedCommands.Around(Props.Create(() => new QuorumCommands(quorum, replicas)), "quorum");

    private static CommandDefinitionBuilder Read(CommandDefinitionBuilder command) => Request(command)
        .WithArgument(Replies)
        .WithArgument(b => b.WithName("pr").WithDescription("replies that must come from primaries").WithSwitch("-pr").WithSwitch("--pr"))
        .WithArgument(b => b.WithName("blocking-repair").WithDescription("repairs stale replicas before replying, so later gets cannot return older values")
            .WithSwitch("-b").WithSwitch("-B").WithSwitch("--blocking-repair").IsFlag());

    private static CommandDefinitionBuilder Write(CommandDefinitionBuilder command) => Request(command)
        .WithArgument(b => b.WithName("w").WithDescription("replicas that must have it on disk: a number, one, quorum, all")
            .WithSwitch("-w").WithSwitch("-W").WithSwitch("--w"))
        .WithArgument(b => b.WithName("pw").WithDescription("acknowledgements that must come from primaries").WithSwitch("-pw").WithSwitch("--pw"));

    private static CommandDefinitionBuilder Request(CommandDefinitionBuilder command) => command
        .WithArgument(Key)
        .WithArgument(b => b.WithName("n").WithDescription("the number of copies of the key").WithSwitch("-n").WithSwitch("-N").WithSwitch("--n"))
        .WithArgument(b => b.WithName("sloppy").WithDescription("fallbacks may stand in for primaries, so a get can miss a put")
            .WithSwitch("--sloppy").IsFlag())
        .WithArgument(b => b.WithName("strict").WithDescription("uses only primaries, even in a sloppy bucket")
            .WithSwitch("--strict").IsFlag())
        .WithArgument(b => b.WithName("session")
            .WithDescription("new, or this key's last session token, for read-your-writes and monotonic reads")
            .WithSwitch("-s").WithSwitch("-S").WithSwitch("--session"))
        .WithArgument(b => b.WithName("timeout").WithDescription("the timeout, such as 500ms")
            .WithSwitch("-t").WithSwitch("-T").WithSwitch("--timeout"))
        .WithArgument(TracedCommands.Flag);

    private static void Replies(ArgumentDefinitionBuilder argument) =>
        argument.WithName("r").WithDescription("replicas that must answer: a number, one, quorum, all")
            .WithSwitch("-r").WithSwitch("-R").WithSwitch("--r");

    private static void Key(ArgumentDefinitionBuilder argument) =>
        argument.WithName("key").WithDescription("bucket/name").WithSwitch("-k").WithSwitch("-K").WithSwitch("--key").IsMandatory(true).WithDefaultValue("cart/alice");

    private static ArgumentDefinitionBuilder Value(ArgumentDefinitionBuilder argument) =>
        argument.WithName("value").WithDescription("text").WithSwitch("-v").WithSwitch("-V").WithSwitch("--value");

    private static ArgumentDefinitionBuilder Context(ArgumentDefinitionBuilder argument, string description) =>
        argument.WithName("context").WithDescription(description).WithSwitch("-c").WithSwitch("-C").WithSwitch("--context");
}
