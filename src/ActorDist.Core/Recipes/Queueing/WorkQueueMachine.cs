using ActorDist.Core.StateMachines;

namespace ActorDist.Core.Recipes.Queueing;

/// <summary>
/// Kind <c>work-queue</c>: a FIFO queue with <b>at-least-once</b> delivery. A taken item is leased to the consumer's session and removed
/// when acknowledged. If it is rejected or the session ends, it is redelivered from its old position. At its delivery limit it becomes a
/// dead letter, which stays until it is requeued or dropped. <para>A consumer paused beyond its lease may keep working on a redelivered
/// item. Its acknowledgement is rejected because its token is stale. Other side effects must check that token (<see cref="Fencing.Fence"/>)
/// or be idempotent.</para>
/// </summary>
internal sealed class WorkQueueMachine() : RecipeMachine<QueueState>(
    KindName, RecipeOperation.Put, RecipeOperation.Take, RecipeOperation.Acknowledge, RecipeOperation.Reject, RecipeOperation.Evict,
    RecipeOperation.Requeue, RecipeOperation.Drop)
{
    /// <summary>The key prefix: <c>work-queue/name</c>.</summary>
    public const string KindName = "work-queue";

    /// <summary>The most that a take adds to the state.</summary>
    private const int DeliveryBytes = SessionId.MaxBytes + RecipeEncoding.MaxTokenBytes;

    private const int ReservedDeliveries = 32;

    /// <summary>An upper bound on a waiting item's encoded bytes, excluding its data.</summary>
    private const int MaxItemOverhead = 20;

    /// <inheritdoc/>
    public override bool MayStartTokens(in Snapshot current, ReadOnlyMemory<byte> body) =>
        RecipeCommand.Decode(body).Operation == RecipeOperation.Take;

    /// <inheritdoc/>
    protected override void Check(RecipeCommand command)
    {
        switch (command.Operation)
        {
            case RecipeOperation.Put:
                CheckRange("the deliveries", command.Limit, 1, RecipeLimits.MaxDeliveries);
                break;
            case RecipeOperation.Take or RecipeOperation.Evict:
                _ = SessionId.Parse(command.Session);
                break;
            case RecipeOperation.Acknowledge or RecipeOperation.Reject:
                CheckRange("the delivery's token", command.Token, 1, long.MaxValue);
                break;
        }
    }

    /// <inheritdoc/>
    protected override (RecipeReply Reply, bool IsChanged) Change(QueueState state, RecipeCommand command, long version) =>
        command.Operation switch
        {
            RecipeOperation.Put => state.Put(new QueueItem(version, command.Data, (int)command.Limit)),
            RecipeOperation.Take => Take(state, command.Session, version),
            RecipeOperation.Evict => Evict(state, command.Session),
            RecipeOperation.Requeue or RecipeOperation.Drop => Revive(state, command, version),
            _ => Finish(state, command, version),
        };

    /// <summary>Space for deliveries, and one byte per item because its delivery count may grow.</summary>
    private protected override int ReserveAfter(RecipeOperation operation, QueueState state) => operation switch
    {
        RecipeOperation.Put => ReservedDeliveries * DeliveryBytes + state.Items.Count,
        RecipeOperation.Requeue => DeliveryBytes + state.Items.Count,
        _ => 0,
    };

    private static (RecipeReply Reply, bool IsChanged) Take(QueueState state, string session, long version)
    {
        var place = state.ItemList.FindIndex(item => item.IsReady);
        if (place < 0)
            return Unchanged(RecipeStatus.Empty);
        if (state.ItemList.Exists(item => item.HasCompactLease))
            return Unchanged(RecipeStatus.Full, number: RegisterState.MaxContentBytes);
        var item = state.ItemList[place];
        var leased = IsOverfull(state) ? item with { Token = QueueItem.HashOf(session) } : item with { Session = session, Token = version };
        state.ItemList[place] = leased with { Deliveries = item.Deliveries + 1 };
        return (new RecipeReply(RecipeStatus.Ok) { Token = version, Number = item.Id, Data = item.Data }, true);
    }

    /// <summary>
    /// Whether the queue has no leases and no space for even one. Only old data has such a queue.
    /// </summary>
    private static bool IsOverfull(QueueState state) => state.ItemList.TrueForAll(item => item.Session.Length == 0)
        && state.ItemList.Sum(item => item.Data.Length + MaxItemOverhead) + DeliveryBytes > RegisterState.MaxContentBytes
        && ContentOf(state).Length + DeliveryBytes > RegisterState.MaxContentBytes;

    private static (RecipeReply Reply, bool IsChanged) Finish(QueueState state, RecipeCommand command, long version)
    {
        var place = state.ItemList.FindIndex(item => (item.HasCompactLease ? version - 1 : item.Token) == command.Token);
        if (place < 0)
            return Unchanged(RecipeStatus.Stale);
        var item = state.ItemList[place];
        if (command.Operation == RecipeOperation.Acknowledge)
        {
            state.ItemList.RemoveAt(place);
            return Changed(RecipeStatus.Ok, number: item.Id);
        }

        state.ItemList[place] = item.Returned();
        return Changed(RecipeStatus.Ok, number: item.Id);
    }

    private static (RecipeReply Reply, bool IsChanged) Evict(QueueState state, string session)
    {
        var returned = 0;
        for (var i = 0; i < state.ItemList.Count; i++)
        {
            var item = state.ItemList[i];
            if (!item.IsLeasedTo(session))
                continue;
            state.ItemList[i] = item.Returned();
            returned++;
        }

        return returned > 0 ? Changed(RecipeStatus.Ok, number: returned) : Unchanged(RecipeStatus.NotHeld);
    }

    private static (RecipeReply Reply, bool IsChanged) Revive(QueueState state, RecipeCommand command, long version)
    {
        var place = state.ItemList.FindIndex(item => item.IsDead && item.Id == command.Number);
        if (place < 0)
            return Unchanged(RecipeStatus.NotFound);

        // Return any item with a compact lease to the queue, because this change raises the version and so invalidates its token.
        if (state.ItemList.FindIndex(item => item.HasCompactLease) is >= 0 and var leased)
            state.ItemList[leased] = state.ItemList[leased].Returned();
        var item = state.ItemList[place];
        state.ItemList.RemoveAt(place);
        return command.Operation == RecipeOperation.Drop
            ? Changed(RecipeStatus.Ok, number: item.Id)
            : state.Put(new QueueItem(version, item.Data, item.Limit));
    }
}
