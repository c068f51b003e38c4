using System.Collections.Immutable;
using System.Text.Json.Nodes;
using ActorDist.Cluster.Crdts.Merging;
using Akka.Cluster;
using Akka.DistributedData;

namespace ActorDist.Cluster.Crdts.Types;

/// <summary>Describes one of Akka.DistributedData's built-in types.</summary>
/// <param name="name">The type name.</param>
/// <param name="description">A short description.</param>
/// <param name="acts">The supported operations.</param>
/// <param name="empty">Creates the initial state.</param>
/// <param name="change">Applies an update.</param>
/// <param name="value">Computes the value from all parts.</param>
/// <param name="raw">Renders the internal state as JSON.</param>
/// <param name="progress">Returns the state's per-node counters.</param>
/// <param name="size">Estimates the size in bytes, for types that grow.</param>
/// <param name="parts">The number of replicator keys per CRDT.</param>
internal sealed class AkkaType<T>(
    string name,
    string description,
    IReadOnlyList<string> acts,
    Func<UniqueAddress, T> empty,
    Func<T, CrdtChange, ChangeContext, T> change,
    Func<IReadOnlyList<T>, JsonNode> value,
    Func<T, Func<UniqueAddress, string>, JsonObject>? raw = null,
    Func<T, IEnumerable<KeyValuePair<UniqueAddress, ulong>>>? progress = null,
    Func<T, long>? size = null,
    int parts = 1) : ReplicatedDataType(name, description, acts, parts)
    where T : class, IReplicatedData
{
    /// <inheritdoc />
    public override CrdtFamily Family => CrdtFamily.Akka;

    /// <inheritdoc />
    public override IReplicatedData Empty(UniqueAddress node) => empty(node);

    /// <inheritdoc />
    public override IReplicatedData Change(IReplicatedData part, CrdtChange asked, ChangeContext context)
    {
        var next = change(StateOf(part), asked, context);
        if (size is not null)
            RequireSize(asked, size(next), context.MaxBytes, () => SizeOf(part));
        return next;
    }

    /// <inheritdoc />
    public override JsonNode Value(IReadOnlyList<IReplicatedData> parts) => value([.. parts.Select(StateOf)]);

    /// <inheritdoc />
    public override JsonObject Raw(IReplicatedData part, IEnumerable<UniqueAddress> members, Func<UniqueAddress, string> nameOf)
    {
        var json = raw is null ? new JsonObject { ["state"] = part.ToString() } : raw(StateOf(part), nameOf);
        if (part is IRemovedNodePruning { ModifiedByNodes: var nodes })
            json["changedBy"] = StateJson.Texts(nodes.Select(nameOf));
        return json;
    }

    /// <inheritdoc />
    public override IReadOnlyDictionary<UniqueAddress, ulong> Progress(IReplicatedData part) =>
        progress is null ? ImmutableDictionary<UniqueAddress, ulong>.Empty : progress(StateOf(part)).ToImmutableDictionary();

    internal override long SizeOf(IReplicatedData part) => size?.Invoke(StateOf(part)) ?? 0;

    private static T StateOf(IReplicatedData part) => (T)CorrectedState.Unwrap(part);
}
