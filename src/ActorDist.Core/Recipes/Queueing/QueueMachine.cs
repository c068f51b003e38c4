namespace ActorDist.Core.Recipes.Queueing;

/// <summary>
/// Kind <c>queue</c>: a FIFO queue with <b>at-most-once</b> delivery. A take removes the item, so it is lost if the consumer dies before
/// finishing it. Retrying a take with the same operation ID returns the same item. Use <see cref="WorkQueueMachine"/> if items must not be
/// lost.
/// </summary>
internal sealed class QueueMachine() : RecipeMachine<QueueState>(KindName, RecipeOperation.Put, RecipeOperation.Take)
{
    /// <summary>The key prefix: <c>queue/name</c>.</summary>
    public const string KindName = "queue";

    /// <inheritdoc/>
    protected override void Check(RecipeCommand command)
    {
    }

    /// <inheritdoc/>
    protected override (RecipeReply Reply, bool IsChanged) Change(QueueState state, RecipeCommand command, long version)
    {
        if (command.Operation == RecipeOperation.Put)
            return state.Put(new QueueItem(version, command.Data));
        if (state.IsEmpty)
            return Unchanged(RecipeStatus.Empty);
        var item = state.ItemList[0];
        state.ItemList.RemoveAt(0);
        return (new RecipeReply(RecipeStatus.Ok) { Number = item.Id, Data = item.Data }, true);
    }
}
