namespace ActorDist.Cluster.Crdts;

/// <summary>A read as HTTP and pbm serve it.</summary>
internal static class CrdtReads
{
    /// <summary>Finds and reads a CRDT at one level. The type may be null.</summary>
    /// <exception cref="CrdtRefusedException">The CRDT does not exist, was deleted or has another type.</exception>
    /// <exception cref="CrdtUnansweredException">Too few replicas answered. The message offers a weaker level.</exception>
    public static async Task<CrdtView> ReadAsync(
        this ICrdts crdts, string name, string? type, CrdtLevel level, CancellationToken cancellation)
    {
        try
        {
            var found = await crdts.FindAsync(name, type, level, cancellation);
            return await crdts.GetAsync(found, level, cancellation);
        }
        catch (CrdtUnansweredException unanswered)
        {
            throw unanswered.ToFailedRead();
        }
    }
}
