using ActorDist.Autoscale.Convergence.Running;
using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.Requests;
using ActorDist.Autoscale.Requests.Reporting;
using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Events.Tracing;
using ActorDist.Cluster.Registers.Idempotency;
using Akka.Actor;

namespace ActorDist.Autoscale.Palettes;

/// <summary>The <c>autoscale</c> commands, which manage scaling groups and submit scaling requests.</summary>
/// <param name="groups">The client for scaling groups.</param>
/// <param name="explainer">Performs convergence dry runs.</param>
/// <param name="requests">The limits and timeouts of requests.</param>
/// <param name="telemetry">Records metrics and traces of submitted requests.</param>
/// <param name="effects">If set, the output of a request includes the group's reply.</param>
internal sealed class AutoscalePalette(
    ScalingGroups groups,
    ConvergenceExplainer explainer,
    ScalingRequestSettings requests,
    RequestTelemetry telemetry,
    RequestExecutor? effects = null) : CommandPaletteHandler(Definition)
{
    /// <summary>The commands of <c>autoscale</c>.</summary>
    public static CommandPalette Definition { get; } = new("autoscale", "manages scaling groups and submits scaling requests",
    [
        new CommandDefinitionBuilder().WithName("create")
            .WithDescription("creates a group: autoscale create -t acme -n web --min 2 --max 10")
            .WithArgument(Tenant)
            .WithArgument(b => b.WithName("name").WithDescription("the name of the group").WithSwitch("-n").WithSwitch("-N").WithSwitch("--name").IsMandatory(true).WithDefaultValue("web"))
            .WithArgument(b => b.WithName("min")
                .WithDescription("the minimum number of servers").WithSwitch("--min").WithDefaultValues("0"))
            .WithArgument(b => b.WithName("max")
                .WithDescription("the maximum number of servers").WithSwitch("--max").WithDefaultValues("1000"))
            .WithArgument(b => b.WithName("cooldown").WithDescription("seconds between executed policies").WithSwitch("--cooldown").WithDefaultValues("0"))
            .WithArgument(b => Launch(b)).WithArgument(GeneratedKey).Build(),
        new CommandDefinitionBuilder().WithName("launch")
            .WithDescription("shows a group's launch configuration").WithArgument(Group).Build(),
        new CommandDefinitionBuilder().WithName("set-launch")
            .WithDescription("checks and sets the launch configuration of a group's future servers")
            .WithArgument(Group).WithArgument(b => Launch(b).IsMandatory(true)).WithArgument(Key).Build(),
        new CommandDefinitionBuilder().WithName("groups").WithDescription("lists the groups: autoscale groups -t default --long")
            .WithArgument(b => b.WithName("tenant").WithDescription("only this tenant's groups")
                .WithSwitch("-t").WithSwitch("-T").WithSwitch("--tenant"))
            .WithArgument(b => b.WithName("long").WithDescription("show each group's ID, name, size and limits")
                .WithSwitch("-l").WithSwitch("-L").WithSwitch("--long").IsFlag()).Build(),
        new CommandDefinitionBuilder().WithName("policy")
            .WithDescription("adds a policy: autoscale policy -g acme/web -n down -c -2, or --cron '0 3 * * *' with it")
            .WithArgument(Group)
            .WithArgument(b => b.WithName("name").WithDescription("the name of the policy")
                .WithSwitch("-n").WithSwitch("-N").WithSwitch("--name").IsMandatory(true).WithDefaultValue("up"))
            .WithArgument(b => b.WithName("change").WithDescription("servers to add, or to remove if negative")
                .WithSwitch("-c").WithSwitch("-C").WithSwitch("--change").IsMandatory(true).WithDefaultValues("1", "-1"))
            .WithArgument(b => b.WithName("cron").WithDescription("a schedule in UTC, as five cron fields").WithSwitch("--cron"))
            .WithArgument(GeneratedKey).Build(),
        new CommandDefinitionBuilder().WithName("execute").WithDescription("executes a policy; repeating the key does not execute it again")
            .WithArgument(Group)
            .WithArgument(b => b.WithName("metric").WithDescription("the measured value, for steps and target tracking")
                .WithSwitch("--metric"))
            .WithArgument(b => b.WithName("policy").WithDescription("its name or ID").WithSwitch("-p").WithSwitch("-P").WithSwitch("--policy").IsMandatory(true).WithDefaultValue("up"))
            .WithArgument(GeneratedKey).Build(),
        new CommandDefinitionBuilder().WithName("submit")
            .WithDescription("scales a group within its limits; repeating the ID does not scale it again")
            .WithArgument(Id)
            .WithArgument(b => b.WithName("group")
                .WithDescription("TENANT/ID, TENANT/NAME or NAME; adding to a new name creates a group, by default in the tenant 'default'")
                .WithSwitch("-g").WithSwitch("-G").WithSwitch("--group").IsMandatory(true).WithDefaultValue("acme/web"))
            .WithArgument(b => b.WithName("change").WithDescription("servers to add, or to remove if negative")
                .WithSwitch("-c").WithSwitch("-C").WithSwitch("--change").IsMandatory(true).WithDefaultValues("1", "-1"))
            .WithArgument(TracedCommands.Flag).WithArgument(TracedCommands.AllFlag).Build(),
        new CommandDefinitionBuilder().WithName("request").WithDescription("shows the outcome of a request").WithArgument(Id).Build(),
        new CommandDefinitionBuilder().WithName("owner")
            .WithDescription("shows the shard of a request ID and the node that owns it").WithArgument(Id).Build(),
        new CommandDefinitionBuilder().WithName("load").WithDescription("submits many requests and counts their outcomes")
            .WithArgument(b => b.WithName("count").WithDescription($"requests, 1 to {RequestLoad.MaxCount}")
                .WithSwitch("-n").WithSwitch("-N").WithDefaultValues("1000", "100"))
            .WithArgument(b => b.WithName("concurrency").WithDescription($"concurrent requests, 1 to {RequestLoad.MaxConcurrency}")
                .WithSwitch("-c").WithSwitch("-C").WithDefaultValues("64", "16"))
            .WithArgument(b => b.WithName("prefix").WithDescription("the prefix of the IDs; reusing it resends the same requests")
                .WithSwitch("-p").WithSwitch("-P"))
            .IsStreaming().Build(),
        new CommandDefinitionBuilder().WithName("converge").WithDescription("reconciles the group with the cloud now").WithArgument(Group).Build(),
        new CommandDefinitionBuilder().WithName("pause")
            .WithDescription("stops scaling and convergence until the group is resumed").WithArgument(Group).Build(),
        new CommandDefinitionBuilder().WithName("resume").WithDescription("resumes a paused group").WithArgument(Group).Build(),
        new CommandDefinitionBuilder().WithName("state")
            .WithDescription("shows a group's desired size, active servers and errors").WithArgument(Group).Build(),
        new CommandDefinitionBuilder().WithName("servers")
            .WithDescription("lists a group's servers, as last reported").WithArgument(Group).Build(),
        new CommandDefinitionBuilder().WithName("history")
            .WithDescription("lists a group's recent events and the requests that caused them").WithArgument(Group).Build(),
        new CommandDefinitionBuilder().WithName("explain")
            .WithDescription("shows the next convergence steps without running them").WithArgument(Group).Build(),
        new CommandDefinitionBuilder().WithName("delete").WithDescription("deletes a group; requires --force if it has servers")
            .WithArgument(Group)
            .WithArgument(b => b.WithName("force").WithDescription("also delete its servers").WithSwitch("--force").IsFlag()).Build(),
    ]);

    /// <inheritdoc />
    public override Props HandlerProps => TracedCommands.Around(
        Props.Create(() => new AutoscaleCommands(groups, explainer, requests, telemetry, effects, Admit, Launches)),
        arguments => RequestTrace.SubjectsAsync(groups, arguments.Required("id"), arguments.Required("group")),
        RequestPhases.Of);

    /// <summary>Null in a host without admission control.</summary>
    internal RequestLoad.Admit? Admit { get; init; }

    /// <summary>Null in a host without the HTTP API.</summary>
    internal ILaunchReader? Launches { get; init; }

    private static ArgumentDefinitionBuilder Launch(ArgumentDefinitionBuilder argument) => argument.WithName("launch")
        .WithDescription("""the launch configuration: {"type":"launch_server","args":{"server":{"flavorRef":"ID","imageRef":"ID"}}}""")
        .WithSwitch("--launch");

    private static void Id(ArgumentDefinitionBuilder argument) =>
        argument.WithName("id").WithDescription("the request ID").WithSwitch("-i").WithSwitch("-I").WithSwitch("--id").IsMandatory(true).WithDefaultValue("order-1");

    private static void Tenant(ArgumentDefinitionBuilder argument) =>
        argument.WithName("tenant").WithDescription("the tenant that owns the groups").WithSwitch("-t").WithSwitch("-T").WithSwitch("--tenant").IsMandatory(true).WithDefaultValue("acme");

    private static void Group(ArgumentDefinitionBuilder argument) =>
        argument.WithName("group").WithDescription("the group: TENANT/ID, TENANT/NAME or its name").WithSwitch("-g").WithSwitch("-G").WithSwitch("--group").IsMandatory(true).WithDefaultValue("acme/web");

    private static void Key(ArgumentDefinitionBuilder argument) =>
        argument.WithName("key").WithDescription($"idempotency key: {IdempotencySettings.Promise}")
            .WithSwitch("-k").WithSwitch("-K").WithSwitch("--key");

    private static void GeneratedKey(ArgumentDefinitionBuilder argument)
    {
        Key(argument);
        argument.IsGeneratedKey();
    }
}
