using System.Collections.Immutable;
using System.Text.Json.Nodes;
using ActorDist.Cluster.Crdts.Replication;
using ActorDist.Core.Clocks;
using ActorDist.Core.Crdts;
using Akka.Cluster;
using Akka.DistributedData;
using VectorClock = ActorDist.Core.Clocks.VectorClock;

namespace ActorDist.Cluster.Crdts.Types;

/// <summary>Describes a state-based type from <see cref="Core.Crdts"/>.</summary>
/// <param name="name">The type name.</param>
/// <param name="description">A short description.</param>
/// <param name="acts">The supported operations.</param>
/// <param name="change">Returns an update's delta, or null if the state does not allow it.</param>
/// <param name="value">Computes the value from all parts.</param>
/// <param name="raw">Renders the internal state as JSON.</param>
/// <param name="progress">Returns the state's per-origin counters.</param>
/// <param name="parts">The number of replicator keys per CRDT.</param>
internal class StateType<T>(
    string name,
    string description,
    IReadOnlyList<string> acts,
    Func<T, Origin, CrdtChange, ChangeContext, T?> change,
    Func<IReadOnlyList<T>, JsonNode> value,
    Func<T, StateJson, JsonObject> raw,
    Func<T, VectorClock>? progress = null,
    int parts = 1) : ReplicatedDataType(name, description, acts, parts)
    where T : class, ICrdt<T>
{
    /// <inheritdoc />
    public override CrdtFamily Family => CrdtFamily.State;

    /// <inheritdoc />
    public override IReplicatedData Empty(UniqueAddress node) => Replicated<T>.Empty;

    /// <inheritdoc />
    public override IReplicatedData Change(IReplicatedData part, CrdtChange asked, ChangeContext context)
    {
        Replicated<T> next;
        try
        {
            next = ((Replicated<T>)part).Change(context.Node, (state, origin) =>
                change(state, origin, asked, context)
                ?? throw new CrdtRefusedException(CrdtRefusal.Conflict, $"the {Name} does not allow {asked.Act} in its state on this node: {Description}"));
        }
        catch (ArgumentException e)
        {
            // Strip the parameter name that .NET appends, because clients know the argument by another name.
            throw CrdtChange.Refused(e.Message.Split(" (Parameter", 2)[0]);
        }
        catch (Exception e) when (e is OverflowException or InvalidOperationException)
        {
            throw new CrdtRefusedException(CrdtRefusal.TooLarge, e.Message);
        }

        if (next.MaxEncodedLength > context.MaxBytes)
            RequireSize(asked, next.EncodedLength, context.MaxBytes, () => ((Replicated<T>)part).EncodedLength);
        return next;
    }

    /// <inheritdoc />
    public override JsonNode Value(IReadOnlyList<IReplicatedData> parts) => value([.. parts.Select(StateOf)]);

    /// <inheritdoc />
    public override JsonObject Raw(IReplicatedData part, IEnumerable<UniqueAddress> members, Func<UniqueAddress, string> nameOf)
    {
        var data = (Replicated<T>)part;
        var names = data.ChangedBy.Union(members).ToDictionary(NodeOrigin.Of, nameOf);
        var json = raw(data.State, new StateJson(origin => names.GetValueOrDefault(origin, origin.ToString())));
        json["bytes"] = data.EncodedLength;
        return json;
    }

    /// <inheritdoc />
    public override IReadOnlyDictionary<UniqueAddress, ulong> Progress(IReplicatedData part)
    {
        var data = (Replicated<T>)part;
        if (progress is null)
            return ImmutableDictionary<UniqueAddress, ulong>.Empty;
        var clock = progress(data.State);
        return data.ChangedBy.ToDictionary(node => node, node => clock[NodeOrigin.Of(node)]);
    }

    private static T StateOf(IReplicatedData data) => ((Replicated<T>)data).State;
}
