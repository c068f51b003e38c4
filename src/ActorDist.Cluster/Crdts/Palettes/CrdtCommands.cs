using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Crdts.Types;
using ActorDist.Cluster.Crdts.Watching;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Core.Consensus;
using ActorDist.Management.Commands;
using Akka.Actor;

namespace ActorDist.Cluster.Crdts.Palettes;

/// <summary>Handles the commands of <see cref="CrdtPalette"/>.</summary>
internal sealed class CrdtCommands : CommandHandlerActor
{
    /// <summary>The CRDT operations that have a command of the same name.</summary>
    private static readonly string[] Acts = ["inc", "dec", "reset", "add", "remove", "set", "enable", "disable", "edge", "edit"];

    private readonly ICrdts _crdts;
    private readonly KeyedCrdtChanges? _keyed;

    public CrdtCommands(ICrdts crdts, KeyedCrdtChanges? keyed)
        : base(CrdtPalette.Definition)
    {
        _crdts = crdts;
        _keyed = keyed;
        Process("types", _ => Sender.Tell(CrdtRows.Types()));
        Process("list", _ => Answer(crdts.ListAsync(default), CrdtRows.Names));
        Process("create", (_, arguments) => Change(arguments, "created", (name, level) => crdts.CreateAsync(name, level, default)));
        foreach (var act in Acts)
            Process(act, (_, arguments) => Change(arguments, act, Change(act, arguments)));
        Process("transfer", (_, arguments) => Change(arguments, "transfer", new CrdtChange("transfer") { To = arguments.Required("node"), By = By(arguments) }));
        Process("get", (_, arguments) => Answer(GetAsync(arguments), response => response));
        Process("watch", (_, arguments) => Watch(arguments));
        Process("delete", (_, arguments) => Answer(UpdateAsync(arguments, DeleteAsync), response => response));
    }

    private static CrdtChange Change(string act, CommandArguments arguments) => new(act)
    {
        By = arguments.Takes("by") ? By(arguments) : null,
        Element = Optional(arguments, "element"),
        Value = Optional(arguments, "value"),
        From = Optional(arguments, "from"),
        To = Optional(arguments, "to"),
        Index = arguments.Takes("index") ? arguments.Integer("index", 0, int.MaxValue) : null,
        Delete = arguments.Takes("delete") ? arguments.Integer("delete", 0, int.MaxValue) : null,
        Insert = Optional(arguments, "insert"),
        Path = Optional(arguments, "path"),
        Field = Optional(arguments, "field"),
    };

    private static string? Optional(CommandArguments arguments, string name) => arguments.Takes(name) ? arguments.ArgumentValue(name) : null;

    private static long By(CommandArguments arguments) => arguments.Number("by");

    private static ErroredCommandResponse Failure(Exception e) => new(e.Message)
    {
        Fault = e is CrdtRefusedException refused ? refused.Reason == CrdtRefusal.NotFound ? CommandFault.Absent : CommandFault.Refused : null,
    };

    private void Answer<T>(Task<T> task, Func<T, CommandResponse> response) => _ = task.PipeTo(Sender, Self, response, Failure);

    private void Change(CommandArguments arguments, string done, CrdtChange change) =>
        Change(arguments, done, (name, level) => ApplyAsync(arguments, name, change, level));

    private Task<CrdtOutcome> ApplyAsync(CommandArguments arguments, CrdtName name, CrdtChange change, CrdtLevel level)
    {
        if (arguments.IdempotencyKey("id", needsKey: level != CrdtLevel.Local && _keyed is not null) is not { } key)
            return _crdts.ChangeAsync(name, change, level, default);

        var keyed = _keyed ?? throw new CrdtRefusedException(CrdtRefusal.Malformed, "this host cannot store idempotency keys; omit --id");
        return keyed.ChangeAsync(name, change, level, key);
    }

    private void Change(CommandArguments arguments, string done, Func<CrdtName, CrdtLevel, Task<CrdtOutcome>> change) =>
        Answer(UpdateAsync(arguments, (name, level) => ChangeAsync(arguments, name, level, done, change)), response => response);

    /// <summary>The key on the command line. Only a command with one can be a retry.</summary>
    private static string? GivenKey(CommandArguments arguments) => arguments.IdempotencyKey("id", needsKey: false);

    private async Task<CommandResponse> UpdateAsync(CommandArguments arguments, Func<CrdtName, CrdtLevel, Task<CommandResponse>> update)
    {
        var level = CrdtLevels.Parse(arguments.ArgumentValue("level"));
        var key = arguments.Required("key");
        var type = arguments.ArgumentValue("type");
        CrdtName name;
        try
        {
            name = await _crdts.FindAsync(key, type, level, default);
        }
        catch (CrdtUnansweredException unanswered)
        {
            var outcome = unanswered.ToFailedUpdate();
            if (GivenKey(arguments) is { } id && GeneratedKey.OutcomeWithoutLookup(id) == OutcomeKind.Unknown)
                outcome = new CrdtOutcome(OutcomeKind.Unknown, $"an earlier update with this key may have been done: {unanswered.Message}");
            return CrdtRows.NotDone(key, type, outcome);
        }

        return await update(name, level);
    }

    private async Task<CommandResponse> ChangeAsync(
        CommandArguments arguments, CrdtName name, CrdtLevel level, string done, Func<CrdtName, CrdtLevel, Task<CrdtOutcome>> change)
    {
        var outcome = await change(name, level);
        return outcome.Kind == OutcomeKind.Done
            ? CrdtRows.Shown(await ValueAfterUpdateAsync(name, level, mayBeReplay: GivenKey(arguments) is not null), done, outcome.IsReplay)
            : CrdtRows.NotDone(name.Name, name.Type.Name, outcome);
    }

    /// <summary>An update fetches only one part of a set, and may not wait for other nodes' operations. A replay fetches nothing.</summary>
    private async Task<CrdtView> ValueAfterUpdateAsync(CrdtName name, CrdtLevel level, bool mayBeReplay)
    {
        var wasFetched = name.Type is ReplicatedDataType { Parts: 1 } && !mayBeReplay;
        if (level == CrdtLevel.Local || wasFetched)
            return await _crdts.GetAsync(name, CrdtLevel.Local, default);
        try
        {
            return await _crdts.GetAsync(name, CrdtLevel.Majority, default);
        }
        catch (CrdtUnansweredException)
        {
            // The update is done, and an error would invite a second one.
            return await _crdts.GetAsync(name, CrdtLevel.Local, default);
        }
    }

    private async Task<CommandResponse> DeleteAsync(CrdtName name, CrdtLevel level)
    {
        var outcome = await _crdts.DeleteAsync(name, level, default);
        return outcome.Kind == OutcomeKind.Done ? CrdtRows.Deleted(name) : CrdtRows.NotDone(name.Name, name.Type.Name, outcome);
    }

    private async Task<CommandResponse> GetAsync(CommandArguments arguments)
    {
        var level = CrdtLevels.Parse(arguments.ArgumentValue("from"));
        var view = await _crdts.ReadAsync(arguments.Required("key"), arguments.ArgumentValue("type"), level, default);
        return arguments.Has("raw")
            ? CrdtRows.Raw(view.Name, await _crdts.GetRawAsync(view.Name, default))
            : CrdtRows.Shown(view, done: null);
    }

    private void Watch(CommandArguments arguments)
    {
        var after = arguments.ArgumentValue("after");
        var seen = after is null ? null : WatchId.Parse(after);
        if (after is not null && seen is null)
            throw new CommandRefusedException($"--after must be the id of a row, {WatchId.Length} hexadecimal digits; it is '{after}'");

        var tail = Context.ActorOf(CrdtTail.Props(Sender, _crdts, seen));
        _ = FindAsync(arguments).PipeTo(tail, success: name => name, failure: e => new Status.Failure(e));
    }

    private Task<CrdtName> FindAsync(CommandArguments arguments) =>
        _crdts.FindAsync(arguments.Required("key"), arguments.ArgumentValue("type"), default);
}
