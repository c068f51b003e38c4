namespace ActorDist.Core.Quorum.Storing;

/// <summary>
/// Allocates origin epochs that this disk has never used. It reserves them in blocks, and a restart skips the rest of the last block.
/// Commits become durable in order, so a reservation is durable no later than any object that uses it.
/// </summary>
internal sealed class EpochLease(IQuorumStore store, ulong block)
{
    private ulong _last = store.Meta.EpochCeiling;

    public ulong Take()
    {
        if (_last >= store.Meta.EpochCeiling)
            store.SaveMeta(store.Meta with { EpochCeiling = checked(_last + block) });
        return ++_last;
    }
}
