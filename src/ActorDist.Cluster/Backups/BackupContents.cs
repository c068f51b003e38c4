using ActorDist.Cluster.Backups.Parts;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Idempotency;

namespace ActorDist.Cluster.Backups;

/// <summary>The result of verifying a whole file, before anything is restored from it.</summary>
internal sealed class BackupContents
{
    public BackupReport Report { get; private set; } = null!;

    public long HighestVersion { get; private set; }

    /// <summary>The sessions that the selected recipes refer to.</summary>
    public List<(RegisterKey, string)> Leases { get; } = [];

    /// <summary>The kinds of the selected idempotency records.</summary>
    public HashSet<RecordKind> Records { get; } = [];

    /// <summary>The kinds, other than idempotency records, that have at least one unselected key.</summary>
    public HashSet<string> UnselectedKinds { get; } = new(StringComparer.Ordinal);

    /// <summary>Whether a selected record may belong to a quorum store or CRDT write.</summary>
    public bool HasStoreRecords { get; private set; }

    /// <summary>The horizon of the tombstones that the cluster had collected, or 0.</summary>
    public long KeyHorizon { get; private set; }

    /// <exception cref="BackupException">The file is damaged, lacks a selected key, or cannot be restored on this host.</exception>
    public static async Task<BackupContents> ReadAsync(
        Stream from, BackupStores stores, RestoreOptions options, IProgress<BackupProgress>? progress, CancellationToken cancellation)
    {
        var (contents, header, footer, count) = (new BackupContents(), new Schema.Header(), new Schema.Footer(), new EntryCount(progress));
        var unmatched = options.Keys.Concat(options.Prefixes).ToHashSet(StringComparer.Ordinal);
        HashSet<(string, BucketMode)> modes = [];
        await foreach (var entry in BackupFile.ReadAsync(from, cancellation))
        {
            (header, footer) = (entry.Header ?? header, entry.Footer ?? footer);
            if (stores.PartOf(entry) is not { } part)
                continue;
            count.Add(entry);
            var (key, record) = (BackupFile.KeyOf(entry), stores.RecordKindOf(entry));
            try
            {
                var state = entry.Register is null ? null : RegisterState.Decode(entry.Register.State.Memory);
                contents.HighestVersion = Math.Max(contents.HighestVersion, state?.Version ?? 0);
                if (!options.Selects(key))
                {
                    if (record is null)
                        contents.UnselectedKinds.Add(BackupStores.KindOf(entry));
                    continue;
                }

                part.Check(entry);
                if (part.HasValue(entry))
                    unmatched.ExceptWith(options.Matches(key));
                if (entry.Object is not null)
                    modes.Add(ObjectPart.ModeOf(entry));
                if (state is not null)
                    contents.Leases.AddRange(stores.Registers.LeasesIn(new RegisterKey(key), state));
                if (record is not null)
                    contents.Records.Add(record);
                if (record?.Kind is KeyRecordStateMachine.KindName && state is { Exists: true })
                    contents.HasStoreRecords |= NamedEffects.HasJsonAnswer(KeyRecord.Decode(state.Content));
            }
            catch (FormatException e)
            {
                throw new BackupException($"This node cannot restore '{key}': {e.Message}.", e);
            }
        }

        if (count.Value != new BackupProgress(footer.Registers, footer.Objects, footer.Replicated))
            throw new BackupException("The backup is damaged: its entries do not match the counts at its end.");
        stores.Objects?.CheckModes(modes);
        (contents.Report, contents.HighestVersion) = (BackupFile.ReportOf(header, footer), Math.Max(contents.HighestVersion, footer.Floor));
        contents.KeyHorizon = footer.KeyHorizon;
        return unmatched.Count == 0
            ? contents
            : throw new BackupException(
                $"The backup has no value for '{string.Join("', '", unmatched)}'. Nothing was restored. A key starts with its kind, "
                + "as in register/town, queue/orders or quorum/cart/alice. If it was already deleted, use an older backup.");
    }
}
