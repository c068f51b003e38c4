using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Crdts.Types;
using ActorDist.Cluster.Crdts.Watching;
using ActorDist.Core.Consensus;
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
        Process("get", (_, arguments) => Answer(
            arguments.Has("raw") ? RawAsync(arguments) : GetAsync(arguments, CrdtLevels.Parse(arguments.ArgumentValue("from"))), response => response));
        Process("watch", (_, arguments) => Watch(arguments));
        Process("delete", (_, arguments) => Delete(arguments));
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
        Answer(ChangeAsync(arguments, done, change), response => response);

    private async Task<CommandResponse> ChangeAsync(CommandArguments arguments, string done, Func<CrdtName, CrdtLevel, Task<CrdtOutcome>> change)
    {
        var level = CrdtLevels.Parse(arguments.ArgumentValue("level"));
        var name = await FindAsync(arguments);
        var outcome = await change(name, level);
        return outcome.Kind == OutcomeKind.Done
            ? CrdtRows.Shown(await _crdts.GetAsync(name, CrdtLevel.Local, default), done)
            : CrdtRows.NotDone(name, outcome);
    }

    private async Task<CommandResponse> GetAsync(CommandArguments arguments, CrdtLevel level) =>
        CrdtRows.Shown(await _crdts.GetAsync(await FindAsync(arguments), level, default), done: null);

    private async Task<CommandResponse> RawAsync(CommandArguments arguments)
    {
        var name = await FindAsync(arguments);
        return CrdtRows.Raw(name, await _crdts.GetRawAsync(name, default));
    }

    private void Delete(CommandArguments arguments)
    {
        Answer(DeleteAsync(), response => response);

        async Task<CommandResponse> DeleteAsync()
        {
            var level = CrdtLevels.Parse(arguments.ArgumentValue("level"));
            var name = await FindAsync(arguments);
            var outcome = await _crdts.DeleteAsync(name, level, default);
            return outcome.Kind == OutcomeKind.Done
                ? CrdtRows.Deleted(name)
                : CrdtRows.NotDone(name, outcome);
        }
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
