using System.Text.Json;
using System.Text.Json.Nodes;
using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Crdts.Types;
using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Backups.Parts;

/// <summary>
/// Backs up operation-based CRDTs by value, because their operations refer to replicas that a restored cluster does not have. A restore
/// rebuilds each CRDT that is missing or that an interrupted restore left incomplete.
/// </summary>
internal sealed class OperationPart(ICrdts crdts, RestoreNotes notes) : ICrdtPart
{
    /// <summary>The maximum length of one text insertion, in UTF-16 code units.</summary>
    private const int Piece = 1000;

    /// <summary>The number of concurrent additions to a set. Their order does not matter.</summary>
    private const int ElementsAtOnce = 64;

    /// <inheritdoc/>
    public int RestoresAtOnce => 8;

    /// <inheritdoc/>
    public async Task<IEnumerable<(string Name, Func<Task<Schema.Entry?>> ReadAsync)>> ListAsync(CancellationToken cancellation)
    {
        return (await crdts.ListAsync(cancellation)).Where(name => name.Type is OperationType).Select(name => (name.Name, Reader(name)));

        Func<Task<Schema.Entry?>> Reader(CrdtName name) => async () =>
        {
            try
            {
                return EntryOf(name, (await crdts.GetAsync(name, CrdtLevel.Local, cancellation)).Value);
            }
            catch (CrdtRefusedException e) when (e.Reason == CrdtRefusal.Conflict)
            {
                // It was deleted after it was listed.
                return null;
            }
            catch (CrdtUnansweredException e)
            {
                throw new BackupException($"{name} cannot be read: {e.Message}.", e);
            }
        };
    }

    /// <summary>The entry for a CRDT's value.</summary>
    public static Schema.Entry EntryOf(CrdtName name, JsonNode? value) =>
        new() { Operations = new Schema.Operations { Type = name.Type.Name, Name = name.Name, Value = value?.ToJsonString() ?? "null" } };

    /// <inheritdoc/>
    public bool Has(Schema.Entry entry) => entry.Operations is not null;

    /// <inheritdoc/>
    public void Check(Schema.Entry entry) => Decode(entry.Operations);

    /// <inheritdoc/>
    public async Task<Conflict> ConflictAsync(Schema.Entry entry, RestorePlan plan, CancellationToken cancellation)
    {
        var name = Decode(entry.Operations).Name;
        try
        {
            if (await ShownAsync(name, cancellation) is not { } shown)
                return Conflict.None;
            var isFromBackup = await notes.HasAsync(notes.Begun($"{name}")) && (plan.IsResumed || EntryOf(name, shown).Equals(entry));
            return isFromBackup ? Conflict.None : plan.CrdtConflict;
        }
        catch (CrdtRefusedException e) when (e.Reason == CrdtRefusal.Conflict)
        {
            return plan.CrdtConflict;
        }
        catch (Exception e) when (e is CrdtRefusedException or CrdtUnansweredException)
        {
            throw new BackupException($"{name} cannot be read: {e.Message}.", e);
        }
    }

    /// <inheritdoc/>
    public async Task<RestoreAction> RestoreAsync(Schema.Entry entry, RestorePlan plan, CancellationToken cancellation)
    {
        var name = Decode(entry.Operations).Name;
        try
        {
            var shown = await ShownAsync(name, cancellation);
            var (begun, ended) = (notes.Begun($"{name}"), notes.Ended($"{name}"));
            if (shown is not null && (!await notes.HasAsync(begun) || await notes.HasAsync(ended)))
                return RestoreAction.Keep;
            if (plan.Options.DryRun)
                return RestoreAction.Create;
            await notes.AddAsync(begun);
            foreach (var changes in Decode(entry.Operations, shown).Changes.Chunk(name.Type.Name is "op-set" ? ElementsAtOnce : 1))
                await Task.WhenAll(changes.Select(change => DoneAsync(name, crdts.ChangeAsync(name, change with { IsRestored = true }, CrdtLevel.Majority, cancellation))));
            await DoneAsync(name, crdts.CreateAsync(name, CrdtLevel.Majority, cancellation));
            await notes.AddAsync(ended);
            return RestoreAction.Create;
        }
        catch (CrdtRefusedException e) when (e.Reason == CrdtRefusal.Conflict)
        {
            // The CRDT was deleted, and deletion is permanent.
            return RestoreAction.Keep;
        }
        catch (Exception e) when (e is CrdtRefusedException or CrdtUnansweredException)
        {
            throw new BackupException($"{name} cannot be written: {e.Message}.", e);
        }
    }

    /// <summary>Returns the CRDT's local value, or null if it does not exist.</summary>
    private async Task<JsonNode?> ShownAsync(CrdtName name, CancellationToken cancellation)
    {
        try
        {
            return (await crdts.GetAsync(name, CrdtLevel.Local, cancellation)).Value;
        }
        catch (CrdtRefusedException e) when (e.Reason == CrdtRefusal.NotFound)
        {
            return null;
        }
    }

    private static async Task DoneAsync(CrdtName name, Task<CrdtOutcome> change)
    {
        if (await change is { Kind: not OutcomeKind.Done } outcome)
            throw new BackupException($"{name} cannot be written: {outcome.Error}.");
    }

    private static (CrdtName Name, IReadOnlyList<CrdtChange> Changes) Decode(Schema.Operations entry, JsonNode? shown = null)
    {
        if (CrdtTypes.Find(entry.Type) is not OperationType type)
            throw new FormatException($"the type '{entry.Type}' of '{entry.Name}' is not known to this version");
        try
        {
            var value = JsonNode.Parse(entry.Value);
            return (new CrdtName(type, CrdtName.Checked(entry.Name)), [.. ChangesTo(type.Name, value, shown)]);
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException or CrdtRefusedException)
        {
            throw new FormatException($"{entry.Type}/{entry.Name} cannot be read: {e.Message}", e);
        }
    }

    /// <summary>Returns the changes that build the value, starting from empty or from a partly restored value.</summary>
    private static IEnumerable<CrdtChange> ChangesTo(string type, JsonNode? value, JsonNode? shown) => (type, value) switch
    {
        (_, null) => [],
        ("op-counter", _) => CounterSteps.To(value, shown).Select(step => new CrdtChange("inc") { By = step }),
        ("op-set", JsonArray elements) => elements.Select(element => new CrdtChange("add") { Element = element!.GetValue<string>() }),
        ("op-register", JsonArray values) => values.Select(one => new CrdtChange("set") { Value = one!.GetValue<string>() }),
        // Insert the pieces in reverse order, so that each goes at index 0.
        ("op-text", _) => Pieces(Before(value.GetValue<string>(), shown?.GetValue<string>() ?? ""))
            .Reverse().Select(piece => new CrdtChange("edit") { Index = 0, Insert = piece }),
        _ => throw new FormatException($"a CRDT of type {type} cannot have a value of kind {value.GetValueKind()}"),
    };

    /// <summary>
    /// Strips the already restored suffix. Returns an empty string if it does not match, which means that a client has edited the text.
    /// </summary>
    private static string Before(string text, string end) => text.EndsWith(end, StringComparison.Ordinal) ? text[..^end.Length] : "";

    private static IEnumerable<string> Pieces(string text)
    {
        for (var at = 0; at < text.Length;)
        {
            var end = Math.Min(at + Piece, text.Length);
            // Do not split a surrogate pair.
            if (end < text.Length && char.IsLowSurrogate(text[end]))
                end--;
            yield return text[at..end];
            at = end;
        }
    }
}
