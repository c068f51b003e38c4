using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Crdts.CatchUp;

namespace ActorDist.Cluster.Backups.Parts;

/// <summary>The stores of this host. An embedded host has only registers.</summary>
internal sealed class BackupStores(RegisterPart registers, ObjectPart? objects, IReadOnlyList<ICrdtPart> crdts, CrdtCatchUp? catchUp)
{
    private readonly IBackupPart?[] _parts = [registers, objects, .. crdts];

    public RegisterPart Registers => registers;

    public ObjectPart? Objects => objects;

    public required IReadOnlyList<RecordKind> RecordKinds { get; init; }

    public static string KindOf(Schema.Entry entry) => BackupFile.KeyOf(entry).Split('/', 2)[0];

    /// <summary>Returns null unless the entry is an idempotency record.</summary>
    public RecordKind? RecordKindOf(Schema.Entry entry)
    {
        var kind = KindOf(entry);
        return RecordKinds.FirstOrDefault(record => string.Equals(record.Kind, kind, StringComparison.Ordinal));
    }

    /// <summary>Returns null for the header and the footer.</summary>
    /// <exception cref="BackupException">This host lacks the entry's store.</exception>
    public IBackupPart? PartOf(Schema.Entry entry) => entry is { Register: null, Object: null, Replicated: null, Operations: null }
        ? null
        : Array.Find(_parts, part => part?.Has(entry) == true)
            ?? throw new BackupException($"This host has no store for '{BackupFile.KeyOf(entry)}'. Restore the file on ActorDist nodes.");

    /// <inheritdoc cref="ICrdtPart.ListAsync"/>
    public async Task<IEnumerable<(string Name, Func<Task<Schema.Entry?>> ReadAsync)>> ListCrdtsAsync(CancellationToken cancellation) =>
        (await Task.WhenAll(crdts.Select(part => part.ListAsync(cancellation)))).SelectMany(listed => listed);

    /// <summary>Fetches the CRDT updates of the other nodes. Returns the nodes that did not answer.</summary>
    public async Task<IReadOnlyList<string>> CatchUpAsync(CancellationToken cancellation)
    {
        try
        {
            return catchUp is null ? [] : await catchUp.WithAllAsync(cancellation);
        }
        catch (CrdtUnansweredException e)
        {
            throw new BackupException($"Nothing was done: {e.Message}.", e);
        }
    }
}

/// <summary>A kind of register that records requests whose effects are in other keys. Register it as a service.</summary>
/// <param name="Kind">The kind of the records.</param>
/// <param name="EffectKind">The kind of the keys that the requests changed, or null for any.</param>
internal sealed record RecordKind(string Kind, string? EffectKind);
