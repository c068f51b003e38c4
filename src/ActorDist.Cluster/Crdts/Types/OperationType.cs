using System.Text.Json.Nodes;
using ActorDist.Core.Broadcast;
using ActorDist.Core.Clocks;

namespace ActorDist.Cluster.Crdts.Types;

/// <summary>An operation-based CRDT type, replicated by causal broadcast.</summary>
internal abstract class OperationType(string name, string description, IReadOnlyList<string> acts) : CrdtType(name, description, acts)
{
    /// <inheritdoc />
    public override CrdtFamily Family => CrdtFamily.Operation;

    /// <summary>Creates an empty replica.</summary>
    /// <param name="origin">The origin of the operations that this replica issues.</param>
    public abstract IDelivery Create(Origin origin);

    /// <summary>Encodes an update as an operation, based on the current state.</summary>
    /// <exception cref="CrdtRefusedException">The update is invalid.</exception>
    public abstract byte[] Prepare(IDelivery state, CrdtChange change);

    /// <summary>Returns the CRDT's value.</summary>
    public abstract JsonNode Value(IDelivery state);

    /// <summary>Returns the value before the first update.</summary>
    internal JsonNode EmptyValue() => Value(Create(default));

    /// <summary>Returns the CRDT's internal state as JSON.</summary>
    internal abstract JsonObject Raw(IDelivery state, StateJson json);
}

/// <summary>An operation-based CRDT type defined by delegates.</summary>
internal sealed class OperationType<T>(
    string name,
    string description,
    IReadOnlyList<string> acts,
    Func<Origin, T> create,
    Func<T, CrdtChange, byte[]> prepare,
    Func<T, JsonNode> value,
    Func<T, StateJson, JsonObject>? raw = null) : OperationType(name, description, acts)
    where T : class, IDelivery
{
    /// <inheritdoc />
    public override IDelivery Create(Origin origin) => create(origin);

    /// <inheritdoc />
    public override byte[] Prepare(IDelivery state, CrdtChange change)
    {
        try
        {
            return prepare((T)state, change);
        }
        catch (ArgumentException e)
        {
            throw CrdtChange.Refused(e.Message.Split(" (Parameter", 2)[0]);
        }
        catch (OverflowException e)
        {
            throw CrdtChange.Refused(e.Message);
        }
    }

    /// <inheritdoc />
    public override JsonNode Value(IDelivery state) => value((T)state);

    /// <inheritdoc />
    internal override JsonObject Raw(IDelivery state, StateJson json) => raw is null ? [] : new JsonObject { ["dots"] = raw((T)state, json) };
}
