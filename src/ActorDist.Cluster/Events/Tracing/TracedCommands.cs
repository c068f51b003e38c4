using System.Text.Json;
using System.Text.Json.Nodes;
using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Tracing;
using ActorDist.Management.Commands;
using Akka.Actor;

namespace ActorDist.Cluster.Events.Tracing;

/// <summary>Adds <c>--trace</c> to a palette's handler: runs the command as usual, and appends its path to the response.</summary>
internal sealed class TracedCommands : ReceiveActor
{
    private const string FlagName = "trace", AllFlagName = "trace-all";
    private readonly ActorSystem _system = Context.System;
    private readonly IActorRef _handler;
    private readonly Func<CommandArguments, Task<string[]>> _subjectsOf;
    private readonly Summarize? _summarize;

    public TracedCommands(Props handler, Func<CommandArguments, Task<string[]>> subjectsOf, Summarize? summarize)
    {
        (_handler, _subjectsOf, _summarize) = (Context.ActorOf(handler, "handler"), subjectsOf, summarize);
        Receive<Command>(command =>
        {
            if (new CommandArguments(command) is var arguments && (Has(arguments, FlagName) || Has(arguments, AllFlagName)))
                _ = TraceAsync(command, arguments).PipeTo(Sender, Self, failure: Failure);
            else
                _handler.Forward(command);
        });
    }

    public delegate IReadOnlyList<TracePhase> Summarize(IReadOnlyList<TraceRow> rows);

    public static void Flag(ArgumentDefinitionBuilder argument) =>
        argument.WithName(FlagName).WithDescription("also prints the operation's path through the cluster").WithSwitch("--trace").IsFlag();

    /// <summary>Defines <c>--trace-all</c>, for commands whose default trace is a summary.</summary>
    public static void AllFlag(ArgumentDefinitionBuilder argument) =>
        argument.WithName(AllFlagName).WithDescription("like --trace, but lists every message").WithSwitch("--trace-all").IsFlag();

    /// <summary>Wraps a handler so that it traces the key in the command's <c>--key</c> argument, in the given store.</summary>
    public static Props Around(Props handler, string store) =>
        Around(handler, arguments => Task.FromResult<string[]>([$"{store}/{arguments.Required("key")}"]));

    /// <summary>
    /// Wraps a handler with a custom selection of keys to trace. It runs again after the command, which may have created a key.
    /// </summary>
    public static Props Around(Props handler, Func<CommandArguments, Task<string[]>> subjectsOf, Summarize? summarize = null) =>
        Props.Create(() => new TracedCommands(handler, subjectsOf, summarize));

    /// <summary>The session reports a handler's failure to its client.</summary>
    protected override SupervisorStrategy SupervisorStrategy() => new OneForOneStrategy(_ => Directive.Escalate);

    private static bool Has(CommandArguments arguments, string flag) => arguments.Takes(flag) && arguments.Has(flag);

    private static ErroredCommandResponse Failure(Exception e) =>
        new(e.Message) { Fault = e is CommandRefusedException ? CommandFault.Refused : CommandFault.Unknown };

    private async Task<CommandResponse> TraceAsync(Command command, CommandArguments arguments)
    {
        using var trace = new ClusterTrace(
            _system, SystemTraces.Get(_system).Recorder ?? throw new CommandRefusedException("--trace needs the event stream. Call AddEvents"));
        var words = command.Arguments.Where(each => each.Switch is not ("--trace" or "--trace-all"))
            .Select(each => $" {each.Switch} {each.Value}".TrimEnd());
        await trace.BeginAsync(await _subjectsOf(arguments), command.Name + string.Concat(words));
        var response = await _handler.Ask<CommandResponse>(command, TraceSource.Lifetime);
        var error = response as ErroredCommandResponse;
        trace.Replied(error is null ? "done" : error.Fault?.ToString().ToLowerInvariant() ?? "error");
        var path = await trace.CollectAsync(await _subjectsOf(arguments));
        path = path with { Phases = _summarize?.Invoke(path.Rows) ?? [] };
        var display = response.ForTerminal().Msg;

        var data = JsonSerializer.SerializeToNode(response.Data, JsonSerializerOptions.Web) as JsonObject ?? [];
        (data["reply"], data["trace"]) = (response.Msg, JsonSerializer.SerializeToNode(path, JsonSerializerOptions.Web));
        data["display"] = display;
        var text = $"{response.Msg}\n\n{path.ToText()}";
        var traced = error is null ? new CommandResponse(text, data: data)
            : new ErroredCommandResponse(text, data: data) { Fault = error.Fault };
        return traced.OnTerminal(() => $"{display}\n\n{(Has(arguments, AllFlagName) ? path.ToText() : path.ToShortText())}");
    }
}
