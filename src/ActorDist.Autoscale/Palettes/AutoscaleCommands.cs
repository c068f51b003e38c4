using ActorDist.Autoscale.Convergence.Running;
using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Groups.Schedules;
using ActorDist.Autoscale.Requests;
using ActorDist.Autoscale.Requests.Reporting;
using ActorDist.Cluster.Commands;
using ActorDist.Core;
using ActorDist.Core.Consensus;
using ActorDist.Management.Commands;
using Akka.Actor;

namespace ActorDist.Autoscale.Palettes;

/// <summary>Serves <see cref="AutoscalePalette"/>.</summary>
internal sealed partial class AutoscaleCommands : CommandHandlerActor
{
    private const string Decided = "decided";
    private const int MaxKey = 256;
    private const int ConcurrentReads = 32;
    private readonly ScalingGroups _groups;
    private readonly ILaunchReader? _launches;

    public AutoscaleCommands(
        ScalingGroups groups,
        ConvergenceExplainer explainer,
        ScalingRequestSettings requests,
        RequestTelemetry telemetry,
        RequestExecutor? effects,
        RequestLoad.Admit? admit,
        ILaunchReader? launches)
        : base(AutoscalePalette.Definition)
    {
        (_groups, _launches) = (groups, launches);
        ProcessLaunches();
        ProcessRequests(requests, telemetry, effects, admit);
        Process("create", (_, arguments) =>
        {
            var (min, max) = (arguments.Integer("min", 0, GroupLimits.MaxEntities), arguments.Integer("max", 0, GroupLimits.MaxEntities));
            if (min > max)
            {
                throw new CommandRefusedException($"'min' must not be above 'max'; they are {min} and {max}");
            }

            var configuration = new GroupConfiguration(
                Text(arguments, "name")!, arguments.Integer("cooldown", 0, GroupLimits.MaxCooldownSeconds), min, max, DeletionOrder.OldestFirst, []);
            Answer(() => CreateAsync(Text(arguments, "tenant")!, KeyOf(arguments), configuration, arguments.ArgumentValue("launch")));
        });
        Process("groups", (command, arguments) =>
            Answer(() => ListAsync(Text(arguments, "tenant"), arguments.Has("long"), command.IsForTerminal)));
        Process("policy", (_, arguments) =>
        {
            var cron = Text(arguments, "cron");
            if (cron is not null && !ScheduleClock.IsCron(cron))
            {
                throw new CommandRefusedException($"'cron' must have five fields, such as '0 3 * * *'; it is '{cron}'");
            }

            var change = arguments.Integer("change", -GroupLimits.MaxEntities, GroupLimits.MaxEntities);
            if (change == 0)
            {
                throw new CommandRefusedException("'change' must not be 0");
            }

            var draft = new PolicyDraft(
                Text(arguments, "name")!,
                0,
                cron is null ? PolicyType.Webhook : PolicyType.Schedule,
                new Adjustment.Change(change),
                cron is null ? null : new PolicySchedule(null, cron));
            Decide(arguments, stamp => new GroupCommand.AddPolicies(stamp, [draft]));
        });
        Process("execute", (_, arguments) => Execute(arguments));
        Process("converge", (_, arguments) => Decide(arguments, stamp => new GroupCommand.Converge(stamp)));
        Process("pause", (_, arguments) => Decide(arguments, stamp => new GroupCommand.Pause(stamp)));
        Process("resume", (_, arguments) => Decide(arguments, stamp => new GroupCommand.Resume(stamp)));
        Process("delete", (_, arguments) => Decide(arguments, stamp => new GroupCommand.Delete(stamp, arguments.Has("force"))));
        Process("state", (_, arguments) => Show(arguments, (name, group) => new CommandResponse(
            string.Join('\n', group.Errors.Select(TerminalText.Escape).Prepend(RowText.Of(
                $"{name} | {group.Configuration.Name} | {group.Status.ToString().ToLowerInvariant()}{(group.IsPaused ? ", paused" : "")}"
                + $" | {group.Desired} desired | {group.Active.Count()} active | {GroupSize.Progress(group)}"))),
            data: new
            {
                Group = name,
                group.Configuration.Name,
                Status = group.Status.ToString().ToLowerInvariant(),
                group.IsPaused,
                group.Desired,
                Active = group.Active.Count(),
                group.IsDirty,
                group.DirtyVersion,
                Epoch = group.Fence,
                group.Errors,
                ProtectedSurplus = GroupSize.ProtectedSurplus(group),
                Note = GroupSize.Mismatch(group),
            }).OnTerminal(() =>
                TextTable.Lines([AutoscaleTables.Groups([(name, group)], withIds: false), .. group.Errors.Select(TerminalText.Escape)]))));
        Process("servers", (_, arguments) => Show(arguments, (_, group) => new CommandResponse(
            string.Join('\n', group.Servers.Items.Select(server =>
                RowText.Of($"{server.Id} | {server.Phase.ToString().ToLowerInvariant()} | launch {server.LaunchVersion}"
                    + $"{(server.IsProtected ? " | protected" : "")}{(server.Doom is ServerDoom.None ? "" : " | to go")}")).DefaultIfEmpty("no servers")),
            data: group.Servers.Items).OnTerminal(() => AutoscaleTables.Servers(group))));
        Process("explain", (_, arguments) =>
        {
            Answer(Text(arguments, "group")!, async name => await _groups.ReadAsync(name) is { } group
                ? Explained(group, await explainer.ExplainAsync(name, group, CancellationToken.None))
                : NoGroup(name));
        });
        Process("history", (_, arguments) => Show(arguments, (_, group) => new CommandResponse(
            string.Join('\n', group.History.Activities.Select(activity =>
                RowText.Of($"{DateTimeOffset.FromUnixTimeMilliseconds(activity.AtMs):HH:mm:ss.fff} | {activity.Kind} | {activity.Outcome}"
                    + $" | {activity.From} -> {activity.To} | request {activity.RequestId} | {activity.Detail}")).DefaultIfEmpty("nothing has happened")),
            data: group.History.Activities.ToArray()).OnTerminal(() => AutoscaleTables.History(group))));
    }

    private static CommandResponse Explained(GroupState group, ConvergenceExplanation explained) => new(
        string.Join('\n', (string[])
        [
            $"{group.Desired} desired | {explained.Servers?.ToString() ?? "unknown"} in the cloud | {explained.Waiting} waited for | {explained.Postponed} steps later",
            .. explained.Steps.Select(TerminalText.Escape),
            .. explained.Note.Length > 0 ? (string[])[explained.Note] : [],
        ]),
        data: explained);

    private static string? KeyOf(CommandArguments arguments) => Limited("key", arguments.IdempotencyKey("key"));

    private static string? Text(CommandArguments arguments, string name) => Limited(name, arguments.ArgumentValue(name));

    private static string? Limited(string name, string? value) => value switch
    {
        null => null,
        { Length: 0 or > MaxKey } text => throw new CommandRefusedException($"'{name}' has 1 to {MaxKey} characters; it has {text.Length}"),
        var text => text,
    };

    private static CommandResponse Row(GroupAnswer answer, string what, Limit? limit = null)
    {
        var data = new
        {
            answer.Group,
            Outcome = answer.Reply?.Outcome.ToString() ?? answer.Kind.ToString(),
            answer.Reply?.Desired,
            answer.Reply?.IsReplay,
            RetryAfterMs = answer.RetryAfter?.TotalMilliseconds,
            answer.Error,
            Limit = limit,
        };
        if (answer.Reply is not { } reply)
        {
            var outcome = answer.Kind is OutcomeKind.Failed ? "failed, nothing was done" : "unknown, it may have been done";
            return new ErroredCommandResponse(RowText.Of($"{answer.Group} | {outcome} | {answer.Error}"), data: data)
            {
                Fault = CommandFaults.Of(answer.Kind),
            };
        }

        var text = RowText.Of($"{answer.Group} | {what} | {reply.Outcome} | {reply.Desired} desired{(reply.IsReplay ? " | answered before" : "")}"
            + $"{(answer.RetryAfter is { } left ? $" | again in {DurationText.Format(left)}" : "")}") + limit?.Column;
        return reply.Outcome is GroupOutcome.Done
            ? new CommandResponse(text, data: data)
            : new ErroredCommandResponse(text, data: data)
            {
                Fault = reply.Outcome is GroupOutcome.NoSuchGroup or GroupOutcome.NoSuchPolicy or GroupOutcome.NoSuchWebhook or GroupOutcome.NoSuchServer
                    ? CommandFault.Absent
                    : CommandFault.Refused,
            };
    }

    private static CommandResponse Named(string name, GroupAnswer answer, string what) =>
        Row(answer, what).OnTerminal(() => AutoscaleTables.Decision(name, answer, what is Decided ? "done" : what));

    private async Task<CommandResponse> DecidedAsync(string name, GroupAnswer answer, string what)
    {
        var protection = answer.Reply?.Outcome == GroupOutcome.NotEmpty ? await _groups.ProtectionNoteAsync(answer.Group) : null;
        if (protection is null)
            return Named(name, answer, what);

        var advice = $"{protection}; remove the protection, or pass --force";
        var row = Row(answer, what);
        return new ErroredCommandResponse($"{row.Msg} | {advice}", data: row.Data) { Fault = CommandFault.Refused }
            .OnTerminal(() => $"{AutoscaleTables.Decision(name, answer, what)}. {advice}");
    }

    private async Task<CommandResponse> ListAsync(string? tenant, bool isLong, bool isForTerminal)
    {
        var names = tenant is null ? await _groups.ListAllAsync() : await _groups.ListAsync(tenant);
        if (!isLong && !isForTerminal)
            return new CommandResponse(string.Join('\n', names.DefaultIfEmpty("no groups")), data: names);
        var states = new List<GroupState?>();
        foreach (var batch in names.Chunk(ConcurrentReads))
            states.AddRange(await Task.WhenAll(batch.Select(_groups.ReadAsync)));

        // A group can be deleted between the listing and the read.
        var found = names.Zip(states).Where(pair => pair.Second is not null)
            .Select(pair => (Id: pair.First, State: pair.Second!)).ToArray();
        var groups = Array.ConvertAll(found, group => new
        {
            Group = group.Id,
            group.State.Configuration.Name,
            group.State.Desired,
            Active = group.State.Active.Count(),
            Min = group.State.Configuration.MinEntities,
            Max = group.State.Configuration.MaxEntities,
            ProtectedSurplus = GroupSize.ProtectedSurplus(group.State),
            Note = GroupSize.Mismatch(group.State),
        });
        var rows = groups.Select(group => RowText.Of(
            $"{group.Group} | {group.Name} | {group.Desired} desired | {group.Active} active | min {group.Min} | max {group.Max}")
            + (group.ProtectedSurplus > 0 ? $" | {group.Note}" : ""));
        return new CommandResponse(string.Join('\n', rows.DefaultIfEmpty("no groups")), data: groups)
            .OnTerminal(() => AutoscaleTables.Groups(found, withIds: isLong));
    }

    private void Decide(CommandArguments arguments, Func<CommandStamp, GroupCommand> command) =>
        Decide(arguments, policy: null, Decided, (stamp, _) => command(stamp));

    private void Decide(CommandArguments arguments, string? policy, string what, Func<CommandStamp, Guid, GroupCommand> command)
    {
        var group = Text(arguments, "group")!;
        var key = KeyOf(arguments);
        Answer(async () => await _groups.AddresseeAsync(group, policy, webhook: null, key) switch
        {
            { Outcome: GroupOutcome.Done } meant =>
                await DecidedAsync(group, await _groups.DecideAsync(meant.Group, key, stamp => command(stamp, meant.Policy)), what),
            { Outcome: GroupOutcome.NoSuchPolicy, Group: var name } =>
                new ErroredCommandResponse($"Group {name} has no policy '{policy}'; add one with: autoscale policy -g {name} -n {policy} -c 1") { Fault = CommandFault.Absent },
            _ => NoGroup(group),
        });
    }

    private void Execute(CommandArguments arguments)
    {
        var metric = double.NaN;
        if (arguments.ArgumentValue("metric") is { } text && !MetricText.TryParse(text, out metric))
            throw new CommandRefusedException(MetricText.Error(text));
        Decide(arguments, Text(arguments, "policy"), "executed", (stamp, policy) => new GroupCommand.Execute(stamp, policy, metric));
    }

    private void Show(CommandArguments arguments, Func<string, GroupState, CommandResponse> show)
    {
        Answer(Text(arguments, "group")!, async name => await _groups.ReadAsync(name) is { } group ? show(name, group) : NoGroup(name));
    }

    private static ErroredCommandResponse NoGroup(string name) => new(RowText.Of($"There is no group {name}.")) { Fault = CommandFault.Absent };

    /// <summary>Resolves a group reference with <see cref="ScalingGroups.FindAsync"/>, then runs the command on that group.</summary>
    private void Answer(string called, Func<string, Task<CommandResponse>> answer) =>
        Answer(async () => await _groups.FindAsync(called) is { } name ? await answer(name) : NoGroup(called));

    private void Answer(Func<Task<CommandResponse>> answer)
    {
        try
        {
            _ = answer().PipeTo(Sender, Self, failure: e => new ErroredCommandResponse(e.Message));
        }
        catch (FormatException e)
        {
            throw new CommandRefusedException(e.Message);
        }
    }
}
