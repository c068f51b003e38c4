using ActorDist.Core.Consensus;

namespace ActorDist.Core.Quorum.Storing;

/// <summary>Reads a quorum store a page at a time.</summary>
internal static class ObjectPages
{
    /// <summary>Creates an empty page, limited by object count and value bytes.</summary>
    public static RecordPage<QuorumKey, QuorumRecord> Of(int objects, long bytes) => new(objects, bytes, static record => record.Object.ValueBytes);

    /// <summary>The next page of all objects, or of all hints for a replica; see <see cref="IQuorumStore.Fill"/>.</summary>
    public static RecordPage<QuorumKey, QuorumRecord> Page(this IQuorumStore store, ReplicaId? hintFor, QuorumKey? after, int objects, long bytes, out long commit)
    {
        var page = Of(objects, bytes);
        commit = store.Fill(page, hintFor, 0, ulong.MaxValue, after);
        return page;
    }
}
