using ActorDist.Core.StateMachines.Encoding;

using ActorDist.Core.StateMachines;

namespace ActorDist.Core.Recipes.Partitioning;

/// <summary>
/// Kind <c>partition</c>: divides a fixed set of items among the current members. Each item has one owner per epoch. A membership change
/// disturbs only the items that must move. The owner drains and releases such an item, and then the next owner gets it with a higher epoch.
/// The item is revoked if the owner misses the drain deadline, measured on the waiting member's clock, or if its session ends. <para>A
/// paused owner may keep working on an item that has moved. Resources must therefore check the item's epoch
/// (<see cref="Fencing.Fence"/>).</para>
/// </summary>
internal sealed class PartitionMachine() : RecipeMachine<PartitionState>(
    KindName, RecipeOperation.Join, RecipeOperation.Leave, RecipeOperation.Release, RecipeOperation.Revoke, RecipeOperation.Evict)
{
    /// <summary>The key prefix: <c>partition/name</c>.</summary>
    public const string KindName = "partition";

    /// <inheritdoc/>
    public override bool MayStartTokens(in Snapshot current, ReadOnlyMemory<byte> body) => !current.Exists;

    /// <inheritdoc/>
    protected override void Check(RecipeCommand command)
    {
        switch (command.Operation)
        {
            case RecipeOperation.Evict:
                _ = SessionId.Parse(command.Session);
                return;
            case RecipeOperation.Revoke:
                RecipeEncoding.CheckName("the item", command.Name, mayBeEmpty: false);
                CheckRange("the epoch", command.Token, 1, long.MaxValue);
                return;
        }

        CheckContender(command, isNamed: true);
        if (command.Operation is RecipeOperation.Leave)
            return;
        CheckRange("the number of items", command.Items.Count, 1, RecipeLimits.MaxPartitionItems);
        foreach (var item in command.Items)
            RecipeEncoding.CheckName("an item", item, mayBeEmpty: false);
        if (command.Items.Distinct(StringComparer.Ordinal).Count() != command.Items.Count)
            throw new FormatException("an item is named twice");
    }

    /// <inheritdoc/>
    protected override (RecipeReply Reply, bool IsChanged) Change(PartitionState state, RecipeCommand command, long version) =>
        command.Operation switch
        {
            RecipeOperation.Join => Join(state, command, version),
            RecipeOperation.Release => Release(state, command, version),
            RecipeOperation.Revoke => Revoke(state, command, version),
            RecipeOperation.Leave => Remove(state, version, member => IsOf(member, command)),
            _ => Remove(state, version, member => string.Equals(member.Session, command.Session, StringComparison.Ordinal)),
        };

    /// <summary>A join reserves space for each item's epoch and next-owner index, whose encodings may grow.</summary>
    private protected override int ReserveAfter(RecipeOperation operation, PartitionState state) => operation == RecipeOperation.Join
        ? state.ItemList.Sum(item => RecipeEncoding.MaxTokenBytes - SpanWriter.SizeOf((ulong)item.Epoch) + 1)
        : 0;

    private static bool IsOf(PartitionMember member, RecipeCommand command) =>
        string.Equals(member.Session, command.Session, StringComparison.Ordinal)
        && string.Equals(member.Name, command.Name, StringComparison.Ordinal);

    private static (RecipeReply Reply, bool IsChanged) Join(PartitionState state, RecipeCommand command, long version)
    {
        var items = command.Items.Order(StringComparer.Ordinal).ToArray();
        if (state.IsEmpty)
            state.ItemList.AddRange(items.Select(item => new PartitionItem(item, Owner: "", Epoch: 0, Next: "")));
        else if (!state.ItemList.Select(item => item.Name).SequenceEqual(items, StringComparer.Ordinal))
            return Unchanged(RecipeStatus.Mismatch, number: state.ItemList.Count);
        var place = state.Find(command.Name);
        if (place >= 0)
            return Unchanged(IsOf(state.MemberList[place], command) ? RecipeStatus.Ok : RecipeStatus.Duplicate);
        if (state.MemberList.Count >= RecipeLimits.MaxMembers)
            return Unchanged(RecipeStatus.Full, number: RecipeLimits.MaxMembers);
        state.MemberList.Add(new PartitionMember(command.Session, command.Name));
        StickyAllocation.Apply(state, version);
        return Changed(RecipeStatus.Ok, version, state.MemberList.Count);
    }

    /// <summary>Transfers drained items to their next owners. Items that are not moving or belong to another member are ignored.</summary>
    private static (RecipeReply Reply, bool IsChanged) Release(PartitionState state, RecipeCommand command, long version)
    {
        var place = state.Find(command.Name);
        if (place < 0 || !IsOf(state.MemberList[place], command))
            return Unchanged(RecipeStatus.NotHeld);
        var drained = command.Items.ToHashSet(StringComparer.Ordinal);
        var released = 0;
        for (var i = 0; i < state.ItemList.Count; i++)
        {
            var item = state.ItemList[i];
            if (!item.IsMoving || !drained.Contains(item.Name) || !string.Equals(item.Owner, command.Name, StringComparison.Ordinal))
                continue;
            state.ItemList[i] = item with { Owner = item.Next, Epoch = version, Next = "" };
            released++;
        }

        return released > 0 ? Changed(RecipeStatus.Ok, version, released) : Unchanged(RecipeStatus.NotHeld);
    }

    private static (RecipeReply Reply, bool IsChanged) Revoke(PartitionState state, RecipeCommand command, long version)
    {
        var place = state.ItemList.FindIndex(item => string.Equals(item.Name, command.Name, StringComparison.Ordinal));
        if (place < 0)
            return Unchanged(RecipeStatus.NotFound);
        var item = state.ItemList[place];
        if (!item.IsMoving || item.Epoch != command.Token)
            return Unchanged(RecipeStatus.Stale, item.Epoch);
        state.ItemList[place] = item with { Owner = item.Next, Epoch = version, Next = "" };
        return Changed(RecipeStatus.Ok, version);
    }

    private static (RecipeReply Reply, bool IsChanged) Remove(PartitionState state, long version, Predicate<PartitionMember> isGone)
    {
        if (state.MemberList.RemoveAll(isGone) == 0)
            return Unchanged(RecipeStatus.NotHeld);
        StickyAllocation.Apply(state, version);
        return Changed(RecipeStatus.Ok, number: state.MemberList.Count);
    }
}
