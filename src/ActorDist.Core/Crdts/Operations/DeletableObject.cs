using ActorDist.Core.Broadcast;
using ActorDist.Core.Clocks;

namespace ActorDist.Core.Crdts.Operations;

/// <summary>
/// Makes an operation-based CRDT permanently deletable. Deletion wins over concurrent and later operations, so all delivery orders
/// converge. It is encoded as an empty payload or state, which no CRDT produces otherwise.
/// </summary>
/// <param name="create">Creates the CRDT's initial state.</param>
internal sealed class DeletableObject(Func<IDelivery> create) : IDelivery
{
    /// <summary>The object; empty once it is deleted.</summary>
    public IDelivery Object { get; private set; } = create();

    /// <summary>Whether it is deleted.</summary>
    public bool IsDeleted { get; private set; }

    /// <summary>Builds a delete operation without applying it.</summary>
    /// <returns>The payload.</returns>
    public static byte[] Delete() => [];

    /// <inheritdoc/>
    public void Check(ReadOnlySpan<byte> payload)
    {
        if (!payload.IsEmpty)
            Object.Check(payload);
    }

    /// <inheritdoc/>
    public void Deliver(Dot dot, ReadOnlySpan<byte> payload)
    {
        if (payload.IsEmpty)
            End();
        else if (!IsDeleted)
            Object.Deliver(dot, payload);
    }

    /// <inheritdoc/>
    public byte[] Encode() => IsDeleted ? [] : Object.Encode();

    /// <inheritdoc/>
    public void Install(ReadOnlySpan<byte> state)
    {
        if (state.IsEmpty)
        {
            End();
            return;
        }

        Object.Install(state);
        IsDeleted = false;
    }

    private void End()
    {
        if (IsDeleted)
            return;
        IsDeleted = true;
        Object = create();
    }
}
