namespace ActorDist.Cluster.Crdts.Watching;

/// <summary>The result of catching up with a majority, before a watch that another node has served continues on this one.</summary>
/// <param name="IsDeleted">Whether a replica knows that the CRDT was deleted.</param>
/// <param name="Warning">Why the next values may be older than the client's, or null.</param>
internal sealed record WatchStart(bool IsDeleted = false, string? Warning = null)
{
    public static async Task<WatchStart> CatchUpAsync(ICrdts crdts, CrdtName name, CancellationToken cancellation)
    {
        try
        {
            await crdts.CatchUpAsync(name, cancellation);
            return new WatchStart();
        }
        catch (CrdtRefusedException refused) when (refused.Reason is CrdtRefusal.NotFound or CrdtRefusal.Conflict)
        {
            // A missing CRDT needs no warning, because the watch shows nothing until it has replicated.
            return new WatchStart(IsDeleted: refused.Reason == CrdtRefusal.Conflict);
        }
        catch (Exception failure) when (failure is CrdtRefusedException or CrdtUnansweredException)
        {
            return new WatchStart(Warning: $"the following values may be older than those already received: {failure.Message}");
        }
    }
}
