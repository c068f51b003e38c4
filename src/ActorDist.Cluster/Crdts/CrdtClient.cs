using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;
using System.Threading.Channels;
using ActorDist.Cluster.Clocks;
using ActorDist.Cluster.Crdts.Operations;
using ActorDist.Cluster.Crdts.Recovery;
using ActorDist.Cluster.Crdts.Replication;
using ActorDist.Cluster.Crdts.Types;
using ActorDist.Cluster.Crdts.Watching;
using ActorDist.Cluster.Events;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Storage;
using ActorDist.Cluster.Telemetry;
using ActorDist.Core;
using ActorDist.Core.Clocks;
using ActorDist.Core.Consensus;
using Akka.Actor;
using Akka.DistributedData;

namespace ActorDist.Cluster.Crdts;

/// <summary>The CRDT client. Routes state-based types to the local replicator and operation-based types to the causal broadcast.</summary>
internal sealed class CrdtClient(
    ActorSystem system, CrdtCatalogue catalogue, NodeClock clock, NodeEventLog events, CrdtSettings settings, CounterRights rights)
    : ICrdts
{
    private static readonly OperationTimes Times = new("crdt", "operation");

    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(system);
    private readonly IActorRef _replicator = DistributedData.Get(system).Replicator;
    private readonly KnownMembers _members = new(system);
    private readonly CrdtReplicator _replicas = new(system, settings.Timeout);
    private readonly OperationClient _operations = new(system, settings);
    private readonly OperationForwarder _forwarder = new(system, settings);
    private readonly OperationCatchUp _catchUp = new(system, settings);
    private readonly PreviousNode _previous = new(system, settings);
    private readonly PeerNames _peerNames = new(system, settings);
    private readonly SetCatchUp _sets = new(system, settings);

    Akka.Cluster.UniqueAddress? ICrdts.Node => _cluster.SelfUniqueAddress;

    private IOperationCrdts OperationCrdts => _forwarder.IsNeeded ? _forwarder : _operations;

    /// <summary>A host without registers has no <see cref="ForwardedRequests"/> actor.</summary>
    private bool PeersAnswer => ReplicaMembership.Get(system).Current is not null;

    /// <summary>The outcome that rejects updates while the disk is full, or null if there is enough free space.</summary>
    private CrdtOutcome? Refusal => system.NodeStorage().Shortage is { } shortage ? new CrdtOutcome(OutcomeKind.Failed, shortage) : null;

    /// <inheritdoc />
    public async Task<IReadOnlyList<CrdtName>> ListAsync(CancellationToken cancellation)
    {
        var local = await catalogue.LookAsync(cancellation);
        return _forwarder.IsNeeded && await _forwarder.ListAsync("", cancellation) is { } remote
            ? [.. local.Where(name => name.Type is not OperationType).Concat(remote).OrderBy(name => name.Name, StringComparer.Ordinal)]
            : local;
    }

    /// <inheritdoc />
    public async Task<CrdtName> FindAsync(string name, string? type, CancellationToken cancellation)
    {
        CrdtName.Checked(name);
        var wanted = type is null ? null : CrdtTypes.Named(type);
        var known = await catalogue.TypesOfAsync(name, isMade: wanted is not null, cancellation);

        // If no replica answers, continue with the local names. A partition may give a name two types, as on any node.
        if (_forwarder.IsNeeded && known.All(each => each is OperationType) && await _forwarder.ListAsync(name, cancellation) is { } remote)
            known = [.. remote.Select(each => each.Type)];
        return Resolve(name, wanted, known, "on this node");
    }

    async Task<CrdtName> ICrdts.FindAsync(string name, string? type, CrdtLevel level, CancellationToken cancellation)
    {
        if (level == CrdtLevel.Local || !PeersAnswer)
            return await FindAsync(name, type, cancellation);

        CrdtName.Checked(name);
        var wanted = type is null ? null : CrdtTypes.Named(type);
        if (wanted is not null && catalogue.StoredTypesOf(name).Contains(wanted))
            return new CrdtName(wanted, name);

        // With a type, the lookup only guards against a second type, and a majority is enough for that.
        var asked = wanted is null ? level : CrdtLevel.Majority;
        await RequireJoinedAsync(asked, cancellation);
        var elsewhere = await _peerNames.TypesOfAsync(name, asked, cancellation);
        List<CrdtType> types = [.. catalogue.StoredTypesOf(name).Union(elsewhere)];
        var hasChoice = types.Count > 1 || (wanted is not null && types.Exists(each => each != wanted));
        if (hasChoice)
            types = await WithoutDeletedAsync(name, types, asked, cancellation);
        return Resolve(name, wanted, types, "in the cluster");
    }

    private static CrdtName Resolve(string name, CrdtType? wanted, IReadOnlyList<CrdtType> known, string place)
    {
        if (wanted is null)
        {
            return known switch
            {
                [var only] => new CrdtName(only, name),
                [] => throw new CrdtRefusedException(
                    CrdtRefusal.NotFound,
                    $"CRDT '{name}' was not found {place}; pass its type to create it, or to learn whether it was deleted"),
                _ => throw new CrdtRefusedException(
                    CrdtRefusal.Conflict, $"'{name}' was created concurrently as {string.Join(" and as ", known.Select(each => each.Name))}; pass the type"),
            };
        }

        return known.Count == 0 || known.Contains(wanted)
            ? new CrdtName(wanted, name)
            : throw new CrdtRefusedException(CrdtRefusal.Conflict, $"'{name}' is a {known[0].Name}, not a {wanted.Name}");
    }

    private async Task<List<CrdtType>> WithoutDeletedAsync(
        string name, List<CrdtType> types, CrdtLevel level, CancellationToken cancellation)
    {
        List<CrdtType> living = [];
        foreach (var type in types)
        {
            try
            {
                await ReadAsync(new CrdtName(type, name), level, cancellation);
                living.Add(type);
            }
            catch (CrdtRefusedException)
            {
                // A node that lists this type has not heard of the deletion yet.
            }
        }

        return living;
    }

    /// <inheritdoc />
    public async Task<CrdtOutcome> CreateAsync(CrdtName name, CrdtLevel level, CancellationToken cancellation)
    {
        if (await PrepareAsync(name, part: 0, isBlind: true, level, cancellation) is { } failure)
            return failure;
        if (name.Type is ReplicatedDataType type)
            return await UpdateAsync(name, type, part: 0, "create", state => state, level, cancellation);

        var outcome = await OperationCrdts.CreateAsync(name, cancellation);
        if (outcome.Kind != OutcomeKind.Done || level == CrdtLevel.Local || await _catchUp.CreateOnPeersAsync(name, level, cancellation))
            return outcome;
        return NotConfirmed(name, level, outcome);
    }

    /// <inheritdoc />
    public Task<CrdtOutcome> ChangeAsync(CrdtName name, CrdtChange change, CrdtLevel level, CancellationToken cancellation) =>
        Times.MeasureAsync("change", ApplyAsync(name, change, level, cancellation), static outcome => outcome.Kind);

    private async Task<CrdtOutcome> ApplyAsync(CrdtName name, CrdtChange change, CrdtLevel level, CancellationToken cancellation)
    {
        change.Check();
        name.Type.Require(change);
        var part = (name.Type as ReplicatedDataType)?.PartOf(change) ?? 0;
        var isBlind = change.IsRestored || name.Type.BlindActs.Contains(change.Act, StringComparer.Ordinal);
        if (await PrepareAsync(name, part, isBlind, level, cancellation) is { } failure)
            return failure;
        if (name.Type is not ReplicatedDataType type)
            return await OperationCrdts.ChangeAsync(name, change, level, cancellation);

        var context = new ChangeContext(_cluster.SelfUniqueAddress, Now, _cluster.Find, settings.MaxState);
        if (type.Name is CounterRights.TypeName)
            return await rights.SpendAsync(type, name.Name, Change, UpdateOnceAsync, cancellation);
        return await UpdateOnceAsync(Change);

        IReplicatedData Change(IReplicatedData state) => type.Change(state, change, context);

        Task<CrdtOutcome> UpdateOnceAsync(Func<IReplicatedData, IReplicatedData> modify) =>
            UpdateAsync(name, type, part, change.Act, modify, level, cancellation);
    }

    /// <summary>
    /// Reads before an update, so that the update acts on everything that was acknowledged at its level. Even a blind update asks a
    /// majority: a deleted CRDT would swallow it, and in a minority it would end as unknown instead of failed.
    /// </summary>
    /// <returns>The outcome if the update must not be applied, or null.</returns>
    /// <exception cref="CrdtRefusedException">An operation-based CRDT was deleted.</exception>
    private async Task<CrdtOutcome?> PrepareAsync(CrdtName name, int part, bool isBlind, CrdtLevel level, CancellationToken cancellation)
    {
        if (Refusal is { } refusal)
            return refusal;
        if (level == CrdtLevel.Local)
            return null;
        try
        {
            await RequireJoinedAsync(level, cancellation);
            if (name.Type is ReplicatedDataType type)
                await FetchAsync(name, [type.KeyOf(name.Name, part)], isBlind ? CrdtLevel.Majority : level, cancellation);
            else if (isBlind)
                await _catchUp.RequireNotDeletedAsync(name, cancellation);
            else
                await _catchUp.ReadAsync(name, level, OperationCrdts, cancellation);
            return null;
        }
        catch (CrdtRefusedException refused) when (refused.Reason == CrdtRefusal.NotFound)
        {
            // The update creates the CRDT.
            return null;
        }
        catch (CrdtUnansweredException unanswered)
        {
            return unanswered.ToFailedUpdate();
        }
    }

    /// <inheritdoc />
    public Task<CrdtView> GetAsync(CrdtName name, CrdtLevel level, CancellationToken cancellation) =>
        Times.MeasureAsync("get", ReadAsync(name, level, cancellation), static _ => OutcomeKind.Done);

    private async Task<CrdtView> ReadAsync(CrdtName name, CrdtLevel level, CancellationToken cancellation)
    {
        if (name.Type is ReplicatedDataType type)
            return new CrdtView(name, type.Value(await PartsAsync(name, type, level, cancellation)), []);
        if (level == CrdtLevel.Local)
            return new CrdtView(name, (await OperationCrdts.ShowAsync(name, cancellation)).Value, []);

        await RequireJoinedAsync(level, cancellation);
        return new CrdtView(name, (await _catchUp.ReadAsync(name, level, OperationCrdts, cancellation)).Value, []);
    }

    /// <inheritdoc />
    public async Task<JsonArray> GetRawAsync(CrdtName name, CancellationToken cancellation)
    {
        if (name.Type is not ReplicatedDataType type)
            return [(await OperationCrdts.ShowAsync(name, cancellation)).Raw];
        var members = _cluster.State.Members.Select(member => member.UniqueAddress).ToArray();
        return [.. (await PartsAsync(name, type, CrdtLevel.Local, cancellation)).Select(part => (JsonNode)type.Raw(part, members, _cluster.NameOf))];
    }

    /// <summary>
    /// Returns this node's value with its counter for each writer, summed over the parts. Null if the node keeps no CRDTs of this type.
    /// </summary>
    /// <exception cref="CrdtRefusedException">The CRDT does not exist or was deleted.</exception>
    public async Task<(JsonNode Value, string[] Clock)?> GetLocalCopyAsync(CrdtName name, CancellationToken cancellation)
    {
        if (name.Type is ReplicatedDataType type)
        {
            var parts = await PartsAsync(name, type, CrdtLevel.Local, cancellation);
            var counters = parts.SelectMany(type.Progress)
                .GroupBy(counter => counter.Key, counter => (decimal)counter.Value)
                .Select(writer => FormattableString.Invariant($"{_cluster.NameOf(writer.Key)}:{writer.Sum()}"));
            return (type.Value(parts), counters.ToArray());
        }

        if (_forwarder.IsNeeded)
            return null;
        var shown = await _operations.ShowAsync(name, cancellation);
        return (shown.Value, shown.Raw["delivered"]!.AsObject().Select(writer => $"{writer.Key}:{writer.Value}").ToArray());
    }

    /// <inheritdoc />
    public async Task<CrdtOutcome> DeleteAsync(CrdtName name, CrdtLevel level, CancellationToken cancellation)
    {
        if (await PrepareAsync(name, part: 0, isBlind: true, level, cancellation) is { } failure)
            return failure;
        if (name.Type is not ReplicatedDataType type)
            return await OperationCrdts.DeleteAsync(name, level, cancellation);

        var answers = await Task.WhenAll(Enumerable.Range(0, type.Parts).Select(part => AskAsync(
            _replicas.DeleteAsync(type.KeyOf(name.Name, part), level, cancellation))));
        if (answers.Any(answer => answer is DataDeleted))
            throw CrdtRefusedException.Deleted(name);
        catalogue.Remove(name);
        var failed = answers.FirstOrDefault(answer => answer is not DeleteSuccess);
        if (failed is not null)
            return NotConfirmed(name, level, failed);
        events.RecordChange(name, "delete", level);
        return CrdtOutcome.Done;
    }

    /// <inheritdoc />
    public IAsyncEnumerable<CrdtView> WatchAsync(CrdtName name, CancellationToken cancellation) => name.Type is ReplicatedDataType type
        ? WatchAsync(name, type, cancellation)
        : OperationCrdts.WatchAsync(name, cancellation);

    Task ICrdts.CatchUpAsync(CrdtName name, CancellationToken cancellation) => name.Type is ReplicatedDataType type
        ? PartsAsync(name, type, CrdtLevel.Majority, cancellation)
        : _catchUp.ReadAsync(name, CrdtLevel.Majority, OperationCrdts, cancellation);

    Task<bool> ICrdts.FetchFromAsync(CrdtName name, WatchId seen, CancellationToken cancellation) =>
        _previous.FetchAsync(name, seen, OperationCrdts, cancellation);

    private async IAsyncEnumerable<CrdtView> WatchAsync(
        CrdtName name, ReplicatedDataType type, [EnumeratorCancellation] CancellationToken cancellation)
    {
        // Drop values if the reader is slow, because only the latest one matters.
        var views = Channel.CreateBounded<CrdtView>(new BoundedChannelOptions(16) { FullMode = BoundedChannelFullMode.DropOldest });
        var subscriber = system.ActorOf(CrdtSubscriber.Props(_replicator, _cluster, name, type, views.Writer));
        try
        {
            await foreach (var view in views.Reader.ReadAllAsync(cancellation))
                yield return view;
        }
        finally
        {
            system.Stop(subscriber);
        }
    }

    private async Task<CrdtOutcome> UpdateAsync(
        CrdtName name,
        ReplicatedDataType type,
        int part,
        string act,
        Func<IReplicatedData, IReplicatedData> change,
        CrdtLevel level,
        CancellationToken cancellation)
    {
        await catalogue.RequireRoomAsync(name, settings.MaxKeys, cancellation);
        // Send the whole state if the delta depends on earlier ones: a text edit needs its predecessors, and a removal omits elements that
        // were already removed. A replica that lacks the earlier deltas would confirm an update that it cannot show.
        var sendsState = type.Family == CrdtFamily.State && (type.Name, act) is not ((not ("rw-set" or "dag"), "add") or ("map", "inc" or "dec"));
        if (sendsState && level != CrdtLevel.Local)
            BranchProbe.Reached(RareBranch.CrdtStateSentWhole);
        var answer = await AskAsync(_replicas.UpdateAsync(type.KeyOf(name.Name, part), Modify, level, cancellation, sendsState));
        switch (answer)
        {
            case UpdateSuccess:
                catalogue.Add(name);
                return CrdtOutcome.Done;
            case ModifyFailure { Cause: CrdtRefusedException refused }:
                throw new CrdtRefusedException(refused.Reason, refused.Message);
            case ModifyFailure failure:
                return new CrdtOutcome(OutcomeKind.Failed, failure.ErrorMessage);
            case DataDeleted:
                throw CrdtRefusedException.Deleted(name);
            default:
                catalogue.Add(name);
                return NotConfirmed(name, level, answer);
        }

        IReplicatedData Modify(IReplicatedData? state)
        {
            var next = change(state ?? type.Empty(_cluster.SelfUniqueAddress));
            events.RecordChange(name, act, level);
            return next;
        }
    }

    private static CrdtOutcome NotConfirmed(CrdtName name, CrdtLevel level, object answer) => new(
        OutcomeKind.Unknown,
        answer switch
        {
            Unanswered => $"timed out updating {name} on this node; the update may have been applied",
            StoreFailure => $"{name} was updated in this node's memory, but could not be written to disk",
            _ => $"{name} was changed on this node and will replicate, but was not confirmed by "
                + $"{(level == CrdtLevel.All ? "all" : "a majority")} in time",
        });

    private async Task<IReadOnlyList<IReplicatedData>> PartsAsync(
        CrdtName name, ReplicatedDataType type, CrdtLevel level, CancellationToken cancellation)
    {
        await RequireJoinedAsync(level, cancellation);
        var comparesParts = type.Parts > 1 && level != CrdtLevel.Local && PeersAnswer;
        var isBehind = comparesParts && !await _sets.RunAsync(name, type, level, cancellation);
        var keys = Enumerable.Range(0, type.Parts).Select(part => type.KeyOf(name.Name, part));
        var answers = await FetchAsync(name, keys, comparesParts ? CrdtLevel.Local : level, cancellation);
        if (answers.Any(answer => answer is DataDeleted))
            throw CrdtRefusedException.Deleted(name);
        if (isBehind)
            throw CrdtUnansweredException.NotRead(name.ToString(), level);
        IReplicatedData[] parts = [.. answers.OfType<GetSuccess>().Select(answer => answer.Data).Cast<IReplicatedData>()];
        return parts.Length > 0 ? parts : throw new CrdtRefusedException(CrdtRefusal.NotFound, $"there is no {name}");
    }

    /// <summary>Merges the states that a level holds into this node's, and returns the replicator's answer for each key.</summary>
    private async Task<object[]> FetchAsync(CrdtName name, IEnumerable<string> keys, CrdtLevel level, CancellationToken cancellation)
    {
        var answers = await Task.WhenAll(keys.Select(key => AskAsync(_replicas.GetAsync(key, level, cancellation))));

        // A deletion is final, whatever the silent replicas hold.
        if (answers.Any(answer => answer is DataDeleted))
            return answers;
        if (answers.Any(answer => answer is Unanswered))
            throw new CrdtUnansweredException($"timed out reading {name} on this node");
        if (answers.Any(answer => answer is GetFailure))
            throw CrdtUnansweredException.NotRead(name.ToString(), level);
        return answers;
    }

    private async Task RequireJoinedAsync(CrdtLevel level, CancellationToken cancellation)
    {
        if (level != CrdtLevel.Local && !await _members.AreThereAsync(settings.Timeout, cancellation))
            throw new CrdtUnansweredException(KnownMembers.Unknown) { WeakerLevel = "local" };
    }

    private static async Task<object> AskAsync(Task<object> reply)
    {
        try
        {
            return await reply;
        }
        catch (AskTimeoutException)
        {
            return default(Unanswered);
        }
    }

    /// <summary>
    /// Keeps no high-water mark, which would stay ahead after the clock is corrected. Each type stamps an update after the one that it
    /// replaces instead.
    /// </summary>
    private HybridTimestamp Now() => new(clock.GetUtcNow().ToUnixTimeMilliseconds(), 0);

    /// <summary>Stands in for the replicator's reply after a timeout.</summary>
    private readonly record struct Unanswered;
}
