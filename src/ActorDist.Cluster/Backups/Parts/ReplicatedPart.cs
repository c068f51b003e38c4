using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Crdts.Recovery;
using ActorDist.Cluster.Crdts.Replication;
using ActorDist.Cluster.Crdts.Types;
using ActorDist.Core.Crdts.Counters;
using Akka.Actor;
using Akka.DistributedData;
using Google.Protobuf;

namespace ActorDist.Cluster.Backups.Parts;

/// <summary>
/// Backs up state-based CRDTs, merged from a majority. A restore leaves existing CRDTs unchanged: pruning may since have moved a counter's
/// entries to another node, and merging the backup would count them twice.
/// </summary>
internal sealed class ReplicatedPart(ActorSystem system, CrdtSettings settings) : ICrdtPart
{
    private const int AtOnce = 16;
    private const int Attempts = 3;
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    private readonly KnownMembers _members = new(system);
    private readonly CrdtReplicator _replicas = new(system, settings.Timeout);

    private IActorRef Replicator => DistributedData.Get(system).Replicator;

    /// <inheritdoc/>
    public int RestoresAtOnce => AtOnce;

    /// <inheritdoc/>
    public async Task<IEnumerable<(string Name, Func<Task<Schema.Entry?>> ReadAsync)>> ListAsync(CancellationToken cancellation)
    {
        var keys = (await Replicator.Ask<GetKeysIdsResult>(Dsl.GetKeyIds, Patience, cancellation)).Keys
            .Where(key => key.StartsWith(CrdtName.Prefix, StringComparison.Ordinal)).Order(StringComparer.Ordinal);
        return keys.Select(key => (CrdtName.OfKey(key)?.Name ?? key, Reader(key)));

        Func<Task<Schema.Entry?>> Reader(string key) =>
            async () => await GetAsync(key, cancellation) is GetSuccess { Data: { } data } ? EntryOf(system, key, data) : null;
    }

    /// <summary>The entry for a key of the replicator.</summary>
    public static Schema.Entry EntryOf(ActorSystem system, string key, IReplicatedData data)
    {
        var serializer = system.Serialization.FindSerializerFor(data);
        return new Schema.Entry
        {
            Replicated = new Schema.Replicated
            {
                Key = key,
                Serializer = serializer.Identifier,
                Manifest = Akka.Serialization.Serialization.ManifestFor(serializer, data),
                State = UnsafeByteOperations.UnsafeWrap(serializer.ToBinary(data)),
            },
        };
    }

    /// <inheritdoc/>
    public bool Has(Schema.Entry entry) => entry.Replicated is not null;

    /// <inheritdoc/>
    public void Check(Schema.Entry entry) => Decode(entry.Replicated);

    /// <inheritdoc/>
    public async Task<Conflict> ConflictAsync(Schema.Entry entry, RestorePlan plan, CancellationToken cancellation)
    {
        // Skip the comparison when resuming. Pruning may have rewritten the first attempt's entries, which would look like a client's
        // write.
        if (plan is { IsResumed: true, IsAwaited: true })
            return Conflict.None;
        var key = entry.Replicated.Key;
        return await GetAsync(key, cancellation) switch
        {
            NotFound => Conflict.None,
            GetSuccess { Data: var current } when IsSame(current.Merge(Decode(entry.Replicated)), current) => Conflict.None,
            GetSuccess when CrdtName.OfKey(key)?.Type is ReplicatedDataType { Parts: > 1 } => Conflict.Partial,
            _ => plan.CrdtConflict,
        };

        // Not every DistributedData type has value equality.
        bool IsSame(IReplicatedData left, IReplicatedData right) =>
            left.Equals(right) || EntryOf(system, key, left).Equals(EntryOf(system, key, right));
    }

    /// <inheritdoc/>
    public async Task<RestoreAction> RestoreAsync(Schema.Entry entry, RestorePlan plan, CancellationToken cancellation)
    {
        var (key, restored) = (entry.Replicated.Key, Decode(entry.Replicated));
        if (plan.Options.DryRun)
            return await GetAsync(key, cancellation) is NotFound ? RestoreAction.Create : RestoreAction.Keep;

        // Check all replicas: an interrupted restore with different members may have left its transfer of counter rights on any of them.
        if (plan.IsAwaited && restored is Replicated<BoundedCounter> counter && await GetAsync(key, CrdtLevel.All, cancellation) is NotFound)
            restored = CounterRights.WithoutOrphanedRights(counter, Akka.Cluster.Cluster.Get(system).State.Members);
        var isCreated = false;
        var answer = await AskAsync(
            key,
            () => _replicas.UpdateAsync(
                key,
                state =>
                {
                    isCreated |= state is null;
                    return state ?? restored;
                },
                CrdtLevel.Majority,
                cancellation),
            static answer => answer is UpdateSuccess or DataDeleted,
            cancellation);
        return answer is UpdateSuccess && isCreated ? RestoreAction.Create : RestoreAction.Keep;
    }

    private Task<object> GetAsync(string key, CancellationToken cancellation) => GetAsync(key, CrdtLevel.Majority, cancellation);

    private Task<object> GetAsync(string key, CrdtLevel level, CancellationToken cancellation) => AskAsync(
        key,
        () => _replicas.GetAsync(key, level, cancellation),
        static answer => answer is GetSuccess or NotFound or DataDeleted,
        cancellation);

    private IReplicatedData Decode(Schema.Replicated replicated)
    {
        try
        {
            return system.Serialization.Deserialize(replicated.State.ToByteArray(), replicated.Serializer, replicated.Manifest) as IReplicatedData
                ?? throw new FormatException($"{replicated.Key} is not the key of a CRDT");
        }
        catch (Exception e) when (e is not FormatException)
        {
            throw new FormatException($"{replicated.Key} cannot be read: {e.Message}", e);
        }
    }

    private async Task<object> AskAsync(string key, Func<Task<object>> ask, Func<object, bool> isAnswer, CancellationToken cancellation)
    {
        object? answer = null;
        if (!await _members.AreThereAsync(Patience, cancellation))
            throw new BackupException($"{KnownMembers.Unknown}. Try again after it has joined.");
        for (var attempt = 0; attempt < Attempts; attempt++)
        {
            try
            {
                answer = await ask();
            }
            catch (AskTimeoutException e)
            {
                answer = e.Message;
            }

            if (isAnswer(answer))
                return answer;
        }

        throw new BackupException($"{key} is not confirmed by enough replicas ({answer?.GetType().Name}). Try again when they answer.");
    }
}
