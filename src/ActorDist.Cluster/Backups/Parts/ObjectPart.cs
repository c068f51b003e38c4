using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Quorum;
using ActorDist.Cluster.Quorum.Actors;
using ActorDist.Cluster.Quorum.Reports;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Replicas;
using ActorDist.Core.Clocks;
using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;
using ActorDist.Core.Quorum.Objects;
using Akka.Actor;
using Google.Protobuf;

namespace ActorDist.Cluster.Backups.Parts;

/// <summary>Backs up and restores the quorum store. Each object is merged from the copies and hints on all reachable replicas.</summary>
internal sealed class ObjectPart(
    ActorSystem system, QuorumActors actors, ReplicaEngine registers, NodeDirectory directory, BucketSet buckets, TimeProvider clock)
    : IBackupPart
{
    /// <summary>A restore pauses if this node has more than this many objects waiting for delivery to their replicas.</summary>
    private const long MostWaiting = 5_000;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan StallTimeout = TimeSpan.FromMinutes(1);

    /// <summary>A timestamp up to this far past the end of its backup counts as normal clock skew.</summary>
    private static readonly TimeSpan OrdinarySkew = TimeSpan.FromSeconds(5);

    private readonly QuorumClient _client = new(actors);
    private readonly NodeSurvey _survey = new(system, QuorumReporter.Name);
    private readonly ReachableNodes _nodes = new(Akka.Cluster.Cluster.Get(system), directory);

    /// <summary>The names of the unreachable replicas.</summary>
    public IReadOnlyList<string> Missing =>
        [.. registers.Replica!.Configuration.Members.ExceptBy(_nodes.ByDisk().Keys, member => member.Id).Select(member => member.Name)];

    /// <inheritdoc cref="ReachableNodes.WaitingForJoins"/>
    public string? WaitingForJoins => _nodes.WaitingForJoins(registers.Replica!.Configuration);

    /// <inheritdoc/>
    public int RestoresAtOnce => 256;

    /// <summary>Whether a scan without this many replicas finds every write that was acknowledged at a default level.</summary>
    /// <param name="missing">The number of replicas that the scan skipped.</param>
    /// <param name="before">The replica set when the scan began. While the set changes, a write's copies can be anywhere.</param>
    public bool IsCompleteWithout(int missing, Configuration before)
    {
        if (before.IsJoint || registers.Replica!.Configuration.Epoch != before.Epoch)
            return false;

        // CRDTs are written to a majority, and objects to w replicas.
        var replicas = before.Members.Length;
        return 2 * missing < replicas && missing < buckets.FewestCopies(replicas);
    }

    /// <summary>Reads all objects in key order, and reports each replica that it skips.</summary>
    public IAsyncEnumerable<Schema.Entry> ReadAsync(CancellationToken cancellation, Action<string>? onSkipped = null) =>
        ScanAsync(only: "", onSkipped, cancellation);

    /// <summary>Reads one object. Returns null if it does not exist.</summary>
    public async Task<Schema.Entry?> FindAsync(QuorumKey key, Action<string> onSkipped, CancellationToken cancellation) =>
        await ScanAsync(key.Text, onSkipped, cancellation)
            .FirstOrDefaultAsync(entry => string.Equals(entry.Object.Key, key.Text, StringComparison.Ordinal), cancellation);

    private IAsyncEnumerable<Schema.Entry> ScanAsync(string only, Action<string>? onSkipped, CancellationToken cancellation) =>
        new ObjectScan(_survey, registers, _nodes, only, onSkipped).ReadAsync(cancellation).Select(held => EntryOf(held.Key, held.Object));

    /// <summary>The entry for an object.</summary>
    public static Schema.Entry EntryOf(QuorumKey key, VersionedObject value) =>
        new() { Object = new Schema.Object { Key = key.Text, Value = UnsafeByteOperations.UnsafeWrap(VersionedObjectEncoding.Encode(value)) } };

    /// <inheritdoc/>
    public bool Has(Schema.Entry entry) => entry.Object is not null;

    /// <inheritdoc/>
    public bool HasValue(Schema.Entry entry) => !Decode(entry).Value.IsDeleted;

    /// <inheritdoc/>
    public void Check(Schema.Entry entry) => Decode(entry);

    /// <summary>An entry's bucket and the mode that it was written in.</summary>
    public static (string Bucket, BucketMode Mode) ModeOf(Schema.Entry entry)
    {
        var (key, value) = Decode(entry);
        return (key.Bucket.ToString(), value.Mode);
    }

    /// <summary>
    /// Checks that each bucket's configured mode occurs in the backup. One match is enough, because a bucket whose mode was changed holds
    /// objects of several modes.
    /// </summary>
    /// <exception cref="BackupException">No object of a bucket would be readable.</exception>
    public void CheckModes(IReadOnlySet<(string Bucket, BucketMode Mode)> written)
    {
        foreach (var (bucket, mode) in written)
        {
            var configured = buckets.Of(new QuorumKey(bucket, "x")).Mode;
            if (!written.Contains((bucket, configured)))
            {
                throw new BackupException(
                    $"This node cannot restore objects of mode {mode}: bucket '{bucket}' has mode {configured} here. "
                    + "Configure the bucket as in the cluster that wrote the backup.");
            }
        }
    }

    /// <inheritdoc/>
    public async Task<RestoreAction> RestoreAsync(Schema.Entry entry, RestorePlan plan, CancellationToken cancellation)
    {
        var (key, value) = Decode(entry);
        value = WithPlausibleTime(value, plan.Ended);
        var action = value.IsDeleted ? RestoreAction.None : RestoreAction.Create;
        var isReadable = value.Mode == buckets.Of(key).Mode;
        if (plan.Options.Compares && isReadable && Done(key, await _client.GetAsync(key)) is { Context: { } token } current)
        {
            var seen = token.Read(registers.Cluster!, key, value.Mode);
            var values = value.Siblings.Select(sibling => sibling.Content).Where(content => !content.IsDeleted).ToHashSet();
            action = values.SetEquals(current.Siblings.Select(sibling => sibling.Content)) ? RestoreAction.None
                : seen.Covers(value.Context) ? RestoreAction.Keep
                : RestoreAction.Merge;
            if (action is not RestoreAction.None && values.Count > 0 && plan.Options.Replaces(current.Siblings.Count > 0))
            {
                // New writes under one context: they replace the current values and are siblings of each other.
                foreach (var content in plan.Options.DryRun ? [] : values)
                    Done(key, await _client.PutAsync(key, content.Value, token));
                return current.Siblings.Count > 0 ? RestoreAction.Replace : RestoreAction.Create;
            }

            // Continue only for a merge. Merging a value that is already equal but has a different history would create siblings.
            if (action is not RestoreAction.Merge)
                return action;
        }

        if (plan.Options.DryRun)
            return action;
        var (fault, waiting) = await actors.AskAsync<QuorumMessages.Restored>(new QuorumMessages.RestoreObject(key, value));
        if (fault is not null)
            throw new BackupException($"Object {key} cannot be written: {fault}.");
        if (waiting > MostWaiting)
            await SettleAsync(MostWaiting / 2, cancellation);
        return action;
    }

    /// <summary>Waits until at most this many objects are on their way to reachable replicas.</summary>
    /// <exception cref="BackupException">The replicas have stopped accepting them.</exception>
    public async Task SettleAsync(long most, CancellationToken cancellation)
    {
        var (fewest, since) = (long.MaxValue, 0L);
        while ((await actors.StatusAsync()).Hints.Where(hint => actors.IsReachable(hint.Key)).Sum(hint => hint.Value) is var left && left > most)
        {
            if (left < fewest)
                (fewest, since) = (left, clock.GetTimestamp());
            if (clock.GetElapsedTime(since) > StallTimeout)
            {
                throw new BackupException(
                    $"The other replicas do not accept {left} objects. Check their free space, clocks and bucket modes, then restore again.");
            }

            await Task.Delay(Pause, cancellation);
        }
    }

    private static QuorumOutcome Done(QuorumKey key, QuorumOutcome outcome) => outcome.Kind == OutcomeKind.Done
        ? outcome
        : throw new BackupException($"Object {key} cannot be restored: {outcome.Reason}. Run the restore again.");

    /// <summary>
    /// Moves a future last-write-wins timestamp back to the end of the backup, or to now if that is earlier. Otherwise it would win over
    /// writes made after the backup.
    /// </summary>
    private VersionedObject WithPlausibleTime(VersionedObject value, DateTimeOffset ended)
    {
        var now = clock.GetUtcNow().ToUnixTimeMilliseconds();
        return value is LatestObject latest && latest.WrittenAt.Milliseconds > Math.Min(now, (ended + OrdinarySkew).ToUnixTimeMilliseconds())
            ? new LatestObject(new HybridTimestamp(Math.Min(now, ended.ToUnixTimeMilliseconds()), 0), latest.Origin, latest.Content)
            : value;
    }

    private static (QuorumKey Key, VersionedObject Value) Decode(Schema.Entry entry) =>
        (new QuorumKey(entry.Object.Key), VersionedObjectEncoding.Decode(entry.Object.Value.Span));
}
