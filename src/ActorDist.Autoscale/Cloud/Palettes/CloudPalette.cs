using ActorDist.Cluster.Commands;
using Akka.Actor;

namespace ActorDist.Autoscale.Cloud.Palettes;

/// <summary>The <c>cloud</c> commands, which inspect the simulated cloud and inject faults.</summary>
/// <param name="console">The simulated cloud's admin client.</param>
/// <param name="find">Resolves a group name to <c>TENANT/ID</c>, or to null if it is unknown. If omitted, groups must be given by
/// ID.</param>
internal sealed class CloudPalette(CloudConsole console, Func<string, Task<string?>>? find = null) : CommandPaletteHandler(Definition)
{
    /// <summary>The maximum number of ledger entries that one command shows.</summary>
    public const int MaxEntries = 10_000;

    /// <summary>The commands of <c>cloud</c>.</summary>
    public static CommandPalette Definition { get; } = new("cloud", "inspect the simulated cloud and inject faults",
    [
        new CommandDefinitionBuilder().WithName("status").WithDescription("count the current servers and all servers ever created").Build(),
        new CommandDefinitionBuilder().WithName("servers").WithDescription("list a group's servers: cloud servers -g TENANT/NAME")
            .WithArgument(b => Group(b).IsMandatory(true).WithDefaultValue("acme/web")).Build(),
        new CommandDefinitionBuilder().WithName("ledger").WithDescription("list creations, deletions and rejected calls, oldest first")
            .WithArgument(b => Group(b))
            .WithArgument(b => b.WithName("after").WithDescription("only entries after this number").WithSwitch("--after").WithDefaultValues("0"))
            .WithArgument(b => b.WithName("count").WithDescription($"the maximum number of entries, 1 to {MaxEntries}")
                .WithSwitch("-n").WithSwitch("-N").WithDefaultValues("100")).Build(),
        new CommandDefinitionBuilder().WithName("fault")
            .WithDescription("inject a fault: cloud fault -k lost-reply -o create --times 2")
            .WithArgument(b => b.WithName("kind")
                .WithDescription("slow, refused, fail-before, fail-after, lost-reply, stuck, build-error, quota, throttled, listed-late, deleted-late, half-deleted, twice or short-pages")
                .WithSwitch("-k").WithSwitch("-K").WithSwitch("--kind").IsMandatory(true)
                .WithDefaultValues("lost-reply", "refused", "throttled", "fail-before", "fail-after", "stuck", "build-error"))
            .WithArgument(b => b.WithName("operation").WithDescription("any, create, delete, disown, attach, drain, detach, list or fence")
                .WithSwitch("-o").WithSwitch("-O").WithSwitch("--operation").WithDefaultValues("any"))
            .WithArgument(b => Group(b))
            .WithArgument(b => b.WithName("times").WithDescription("the number of calls to affect (default: all, until cloud heal)").WithSwitch("-t").WithSwitch("-T").WithSwitch("--times"))
            .WithArgument(b => b.WithName("delay").WithDescription("the delay for slow, throttled, listed-late or deleted-late, such as 500ms").WithSwitch("-d").WithSwitch("-D").WithSwitch("--delay"))
            .WithArgument(b => b.WithName("status").WithDescription("the HTTP status for refused, 400 to 499").WithSwitch("--status"))
            .WithArgument(b => b.WithName("limit").WithDescription("servers per group for quota, or per page for short-pages").WithSwitch("-l").WithSwitch("-L").WithSwitch("--limit")).Build(),
        new CommandDefinitionBuilder().WithName("faults").WithDescription("list the injected faults and how many calls each affected").Build(),
        new CommandDefinitionBuilder().WithName("heal").WithDescription("remove all injected faults").Build(),
    ]);

    /// <inheritdoc />
    public override Props HandlerProps => Props.Create(() => new CloudCommands(console, find ?? Task.FromResult<string?>, NameOf));

    /// <summary>Turns a group's ID into its name.</summary>
    internal Func<string, Task<string>> NameOf { get; init; } = Task.FromResult;

    private static ArgumentDefinitionBuilder Group(ArgumentDefinitionBuilder argument) =>
        argument.WithName("group").WithDescription("the group, TENANT/NAME or TENANT/ID").WithSwitch("-g").WithSwitch("-G").WithSwitch("--group");
}
