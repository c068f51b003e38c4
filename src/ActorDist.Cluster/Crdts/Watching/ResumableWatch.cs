using System.Runtime.CompilerServices;

namespace ActorDist.Cluster.Crdts.Watching;

/// <summary>
/// A watch that can continue on any node, and never goes back without a warning. To resume, the node catches up with a majority and with
/// the previous node, which may have shown updates that it had not yet replicated.
/// </summary>
internal static class ResumableWatch
{
    private const string NotFetched = "this node could not fetch the latest updates from the source of your last value";

    /// <summary>Whether the client has already received the deletion, so that no message can follow.</summary>
    public static async Task<bool> HasEndedAsync(ICrdts crdts, CrdtName name, WatchId? seen, CancellationToken cancellation) =>
        seen == WatchId.Deletion && await CatchUpAsync(crdts, name, seen, cancellation) is WatchMessage.Deleted;

    /// <summary>Yields the current value, each change, and at last the deletion.</summary>
    /// <param name="crdts">This node's CRDTs.</param>
    /// <param name="name">The CRDT.</param>
    /// <param name="seen">The ID of the client's last message, possibly from another node. Null for a new watch.</param>
    /// <param name="cancellation">Ends the watch.</param>
    public static async IAsyncEnumerable<WatchMessage> FollowAsync(
        ICrdts crdts, CrdtName name, WatchId? seen, [EnumeratorCancellation] CancellationToken cancellation)
    {
        var start = seen is null ? null : await CatchUpAsync(crdts, name, seen, cancellation);
        if (start is WatchMessage.Deleted or WatchMessage.Behind { HasMajority: false })
            yield return start;
        if (start is WatchMessage.Deleted)
            yield break;

        // This warning waits for a value that the client does not have, so that a failover of an idle CRDT sends nothing.
        var doubt = start is WatchMessage.Behind { HasMajority: true } ? start : null;
        await foreach (var view in crdts.WatchAsync(name, cancellation))
        {
            var id = WatchId.Of(view.Value, crdts.Node);
            if (view.Warning is { } warning)
                doubt = Behind(name, warning, hasMajority: false);
            if (!id.HasValueOf(seen))
            {
                if (doubt is not null)
                    yield return doubt;
                yield return new WatchMessage.Shown(view, id);
                doubt = null;
            }

            seen = null;
        }

        yield return new WatchMessage.Deleted(name);
    }

    /// <summary>Returns the deletion or a warning, or null if this node now has all that the client has seen.</summary>
    private static async Task<WatchMessage?> CatchUpAsync(ICrdts crdts, CrdtName name, WatchId seen, CancellationToken cancellation)
    {
        var hasFetched = await crdts.FetchFromAsync(name, seen, cancellation);
        try
        {
            await crdts.CatchUpAsync(name, cancellation);
        }
        catch (CrdtRefusedException refused) when (refused.Reason == CrdtRefusal.Conflict)
        {
            return new WatchMessage.Deleted(name);
        }
        catch (CrdtRefusedException refused) when (refused.Reason == CrdtRefusal.NotFound)
        {
            // A majority has answered that it lacks the CRDT. The watch waits for it to replicate.
        }
        catch (Exception failure) when (failure is CrdtRefusedException or CrdtUnansweredException)
        {
            return Behind(name, failure.Message, hasMajority: false);
        }

        return hasFetched ? null : Behind(name, NotFetched, hasMajority: true);
    }

    private static WatchMessage.Behind Behind(CrdtName name, string cause, bool hasMajority) =>
        new(name, $"the following values may be older than those already received: {cause}", hasMajority);
}
