using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Crdts.Types;
using ActorDist.Cluster.Crdts.Watching;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Management.Commands;

namespace ActorDist.Cluster.Crdts.Palettes;

/// <summary>Formats the responses of the <c>crdt</c> commands.</summary>
internal static class CrdtRows
{
    private static readonly JsonSerializerOptions Readable = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };
    private static readonly JsonSerializerOptions Indented = new(Readable) { WriteIndented = true };

    public static CommandResponse Types() => new CommandResponse(
        string.Join('\n', CrdtTypes.All.Select(type => $"{type.Name} | {string.Join(' ', type.Acts)} | {type.Description}{Origin(type.Family)}")),
        data: CrdtTypes.All.Select(type =>
            new { type.Name, type.Acts, type.Description, Family = type.Family.ToString().ToLowerInvariant() }).ToArray())
        .OnTerminal(() => TextTable.Of(CrdtTypes.All, ["TYPE", "OPERATIONS", "DESCRIPTION"], type =>
            [type.Name, string.Join(' ', type.Acts), type.Description + Origin(type.Family)]));

    public static CommandResponse Names(IReadOnlyList<CrdtName> names) => new CommandResponse(
        names.Count == 0 ? "no CRDTs yet; 'crdt types' lists the types that you can create" : string.Join('\n', names.Select(name => RowText.Of($"{name.Name} | {name.Type.Name}"))),
        data: names.Select(name => new { Key = name.Name, Type = name.Type.Name }).ToArray())
        .OnTerminal(() => TextTable.Of(names, ["KEY", "TYPE"], name => [name.Name, name.Type.Name]));

    /// <summary>Formats a CRDT's value, with the name of the completed operation if there was one.</summary>
    public static CommandResponse Shown(CrdtView view, string? done, bool isRepeat = false) => new CommandResponse(
        RowText.Of($"{view.Name.Name} | {view.Name.Type.Name}{(done is null ? "" : $" | {done}")} | {Text(view.Value)}"),
        data: new { Key = view.Name.Name, Type = view.Name.Type.Name, view.Value, IsRepeat = RepeatText.Flag(isRepeat) })
        .OnTerminal(() => TextTable.OfOne(
            ["KEY", "TYPE", "OPERATION", "VALUE"],
            [view.Name.Name, view.Name.Type.Name, isRepeat ? RepeatText.Cell : done, Text(view.Value)]));

    public static CommandResponse Deleted(CrdtName name) => new CommandResponse(
        RowText.Of($"{name.Name} | {name.Type.Name} | deleted for good"),
        data: new { Key = name.Name, Type = name.Type.Name, Outcome = "done" })
        .OnTerminal(() => TextTable.OfOne(["KEY", "TYPE", "RESULT"], [name.Name, name.Type.Name, "deleted permanently"]));

    /// <summary>Formats one event of a watch.</summary>
    public static CommandResponse Seen(CrdtView view, WatchId id, bool isFirst) => new CommandResponse(
        RowText.Of($"{view.Name.Name} | {Text(view.Value)}{(view.By.Count == 0 ? "" : $" | by {string.Join(", ", view.By)}")}"),
        final: false,
        data: new { Key = view.Name.Name, Type = view.Name.Type.Name, view.Value, view.By, Id = id.ToString() })
        .OnTerminal(() => TextTable.Streamed(
            ["KEY", "CHANGED BY", "VALUE"], [view.Name.Name, string.Join(", ", view.By), Text(view.Value)], isFirst));

    /// <summary>Warns that a watch could not catch up.</summary>
    public static CommandResponse Behind(WatchMessage.Behind behind) => CommandResponse.Remark(
        $"note: {behind.Error}",
        data: new { Key = behind.Name.Name, Type = behind.Name.Type.Name, Behind = true, behind.Error, behind.HasMajority });

    /// <summary>Formats a CRDT's internal state.</summary>
    public static CommandResponse Raw(CrdtName name, JsonArray parts) => new(
        $"{RowText.Of($"{name.Name} | {name.Type.Name}")}\n{string.Join('\n', parts.Select(part => part!.ToJsonString(Indented)))}",
        data: new { Key = name.Name, Type = name.Type.Name, Parts = parts });

    /// <summary>Formats a failed or unknown outcome.</summary>
    public static CommandResponse NotDone(string key, string? type, CrdtOutcome outcome)
    {
        var kind = outcome.Kind.ToString().ToLowerInvariant();
        return new ErroredCommandResponse(
            RowText.Of($"{key} | {kind} | {outcome.Error}"), data: new { Key = key, Type = type, Outcome = kind, outcome.Error })
        {
            Fault = CommandFaults.Of(outcome.Kind),
        };
    }

    private static string Origin(CrdtFamily family) => family switch
    {
        CrdtFamily.Akka => " (Akka's)",
        CrdtFamily.Operation => " (by operations)",
        _ => "",
    };

    /// <summary>A value on one line, with a set in braces.</summary>
    public static string Text(JsonNode? value) => value switch
    {
        null => "none",
        JsonValue text when text.GetValueKind() == JsonValueKind.String => text.GetValue<string>(),
        JsonArray list => $"{{{string.Join(", ", list.Select(Text))}}}",
        _ => value.ToJsonString(Readable),
    };
}
