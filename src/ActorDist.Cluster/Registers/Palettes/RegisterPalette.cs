using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Events.Tracing;
using ActorDist.Cluster.Registers.Idempotency;
using Akka.Actor;

namespace ActorDist.Cluster.Registers.Palettes;

/// <summary>The <c>register</c> palette, which accesses linearizable registers from the command line.</summary>
internal sealed class RegisterPalette(IRegisters registers, IReplicas replicas) : CommandPaletteHandler(Definition)
{
    /// <summary>The commands of <c>register</c>.</summary>
    public static CommandPalette Definition { get; } = new("register", "reads, writes, lists and watches linearizable keys",
    [
        new CommandDefinitionBuilder().WithName("get").WithDescription("reads the value and its version").WithArgument(Key)
            .WithArgument(b => b.WithName("stale").WithDescription("reads the local copy without a quorum and reports its possible age")
                .WithSwitch("-s").WithSwitch("-S").WithSwitch("--stale").IsFlag())
            .WithArgument(TracedCommands.Flag)
            .Build(),
        new CommandDefinitionBuilder().WithName("put").WithDescription("replaces the value").WithArgument(Key).WithArgument(Value)
            .WithArgument(IfVersion).WithArgument(Id).WithArgument(TracedCommands.Flag).Build(),
        new CommandDefinitionBuilder().WithName("cas").WithDescription("replaces the value if it is the expected one").WithArgument(Key)
            .WithArgument(b => b.WithName("expected").WithDescription("the expected current value")
                .WithSwitch("-e").WithSwitch("-E").WithSwitch("--expected").IsMandatory(true))
            .WithArgument(Value).WithArgument(Id).WithArgument(TracedCommands.Flag).Build(),
        new CommandDefinitionBuilder().WithName("incr").WithDescription("adds to a decimal number; an absent register counts as 0")
            .WithArgument(Key)
            .WithArgument(b => b.WithName("delta").WithDescription("the amount to add, negative to subtract")
                .WithSwitch("-d").WithSwitch("-D").WithSwitch("--delta").WithDefaultValues("1", "-1", "10"))
            .WithArgument(GeneratedId).WithArgument(TracedCommands.Flag).Build(),
        new CommandDefinitionBuilder().WithName("append").WithDescription("adds to the end of the value; an absent register counts as empty")
            .WithArgument(Key).WithArgument(Value).WithArgument(GeneratedId).WithArgument(TracedCommands.Flag).Build(),
        new CommandDefinitionBuilder().WithName("delete").WithDescription("removes the register; versions keep increasing if it is created again")
            .WithArgument(Key).WithArgument(IfVersion).WithArgument(Id).WithArgument(TracedCommands.Flag).Build(),
        new CommandDefinitionBuilder().WithName("stat").WithDescription("shows each replica's ballots and version for a key")
            .WithArgument(Key).Build(),
        new CommandDefinitionBuilder().WithName("list").WithDescription("lists a page of registers by name: register list -p config/")
            .WithArgument(b => b.WithName("prefix").WithDescription("only names that start with this")
                .WithSwitch("-p").WithSwitch("-P").WithSwitch("--prefix"))
            .WithArgument(b => b.WithName("after").WithDescription("continues after this name")
                .WithSwitch("-a").WithSwitch("-A").WithSwitch("--after"))
            .WithArgument(b => b.WithName("limit").WithDescription($"the page size, 1 to {RegisterQueries.MaxLimit}")
                .WithSwitch("-n").WithSwitch("-N").WithSwitch("--limit").WithDefaultValues($"{RegisterQueries.DefaultLimit}"))
            .WithArgument(b => b.WithName("keys-only").WithDescription("prints only the names").WithSwitch("--keys-only").IsFlag())
            .Build(),
        new CommandDefinitionBuilder().WithName("watch").WithDescription("prints the current state, then the latest one after each change")
            .WithArgument(Key)
            .WithArgument(b => b.WithName("after").WithDescription("resumes after this version; 0 if the register was absent")
                .WithSwitch("-a").WithSwitch("-A").WithSwitch("--after"))
            .WithArgument(b => b.WithName("count").WithDescription("exits after this many rows")
                .WithSwitch("-n").WithSwitch("-N").WithSwitch("--count"))
            .IsStreaming().Build(),
    ]);

    /// <summary>Serves <c>list</c> and <c>watch</c>. If null, those commands report an error.</summary>
    public RegisterQueries? Queries { get; init; }

    /// <inheritdoc />
    public override Props HandlerProps => TracedCommands.Around(Props.Create(() => new RegisterCommands(registers, replicas, Queries)), "register");

    private static void Key(ArgumentDefinitionBuilder argument) =>
        argument.WithName("key").WithDescription("the register's name").WithSwitch("-k").WithSwitch("-K").WithSwitch("--key").IsMandatory(true);

    private static void Value(ArgumentDefinitionBuilder argument) =>
        argument.WithName("value").WithDescription("the value, as text").WithSwitch("-v").WithSwitch("-V").WithSwitch("--value").IsMandatory(true);

    private static void IfVersion(ArgumentDefinitionBuilder argument) =>
        argument.WithName("version").WithDescription("requires this version; 0 requires an absent register").WithSwitch("--if-version");

    private static void Id(ArgumentDefinitionBuilder argument) =>
        argument.WithName("id").WithDescription($"the idempotency key: {IdempotencySettings.Promise}")
            .WithSwitch("-i").WithSwitch("-I").WithSwitch("--id");

    private static void GeneratedId(ArgumentDefinitionBuilder argument)
    {
        Id(argument);
        argument.IsGeneratedKey();
    }
}
