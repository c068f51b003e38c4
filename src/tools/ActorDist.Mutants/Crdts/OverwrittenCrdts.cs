using System.Globalization;
using System.Text.Json.Nodes;
using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Crdts.Types;

namespace ActorDist.Mutants.Crdts;

/// <summary>
/// Broken: counters and sets are stored as last-write-wins registers, so concurrent updates overwrite each other instead of merging.
/// </summary>
internal sealed class OverwrittenCrdts(ICrdts own) : ICrdts
{
    private static readonly CrdtType Value = CrdtTypes.Named("lww-register");

    public Task<IReadOnlyList<CrdtName>> ListAsync(CancellationToken cancellation) => own.ListAsync(cancellation);

    public Task<CrdtName> FindAsync(string name, string? type, CancellationToken cancellation) => own.FindAsync(name, type, cancellation);

    public Task<CrdtOutcome> CreateAsync(CrdtName name, CrdtLevel level, CancellationToken cancellation) => own.CreateAsync(name, level, cancellation);

    public async Task<CrdtOutcome> ChangeAsync(CrdtName name, CrdtChange change, CrdtLevel level, CancellationToken cancellation)
    {
        if (!IsOverwritten(name))
            return await own.ChangeAsync(name, change, level, cancellation);
        JsonNode? before;
        try
        {
            before = (await GetAsync(name, CrdtLevel.Local, cancellation)).Value;
        }
        catch (CrdtRefusedException e) when (e.Reason == CrdtRefusal.NotFound)
        {
            before = null;
        }

        return await own.ChangeAsync(
            Kept(name), new CrdtChange("set") { Value = Changed(before, change).ToJsonString() }, level, cancellation);
    }

    public async Task<CrdtView> GetAsync(CrdtName name, CrdtLevel level, CancellationToken cancellation)
    {
        if (!IsOverwritten(name))
            return await own.GetAsync(name, level, cancellation);
        var kept = await own.GetAsync(Kept(name), level, cancellation);
        return kept with { Name = name, Value = JsonNode.Parse(kept.Value!.GetValue<string>()) };
    }

    public Task<JsonArray> GetRawAsync(CrdtName name, CancellationToken cancellation) => own.GetRawAsync(name, cancellation);

    public Task<CrdtOutcome> DeleteAsync(CrdtName name, CrdtLevel level, CancellationToken cancellation) => own.DeleteAsync(name, level, cancellation);

    public IAsyncEnumerable<CrdtView> WatchAsync(CrdtName name, CancellationToken cancellation) => own.WatchAsync(name, cancellation);

    private static bool IsOverwritten(CrdtName name) => name.Type.Name is "pncounter" or "gset" or "aw-set" or "rw-set";

    private static CrdtName Kept(CrdtName name) => new(Value, $"{name.Type.Name}:{name.Name}");

    private static JsonNode Changed(JsonNode? before, CrdtChange change)
    {
        if (change.Act is "inc" or "dec")
        {
            var sum = before?.GetValue<long>() ?? 0;
            return JsonValue.Create(change.Act is "inc" ? sum + (change.By ?? 1) : sum - (change.By ?? 1));
        }

        var elements = new SortedSet<string>(before?.AsArray().Select(element => element!.GetValue<string>()) ?? [], StringComparer.Ordinal);
        _ = change.Act switch
        {
            "add" => elements.Add(change.Element!),
            "remove" => elements.Remove(change.Element!),
            _ => throw new CrdtRefusedException(CrdtRefusal.Malformed, string.Create(CultureInfo.InvariantCulture, $"this mutant knows no {change.Act}")),
        };
        return new JsonArray([.. elements.Select(element => (JsonNode)element)]);
    }
}
