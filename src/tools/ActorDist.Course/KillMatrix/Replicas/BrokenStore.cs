using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Accepting;
using ActorDist.NodeVerification.Simulation.World;

namespace ActorDist.Course.KillMatrix.Replicas;

/// <summary>Base class for wrappers that add one defect to a simulated disk.</summary>
internal abstract class BrokenStore(SimulatedDisk disk) : IAcceptorStore
{
    public virtual long DurableCommit => disk.DurableCommit;

    public virtual ReplicaMeta Meta => disk.Meta;

    public RegisterRecord? Load(RegisterKey key, out long commit) => disk.Load(key, out commit);

    public virtual long Save(RegisterKey key, RegisterRecord? record) => disk.Save(key, record);

    public long Clear() => disk.Clear();

    public virtual long SaveMeta(ReplicaMeta meta) => disk.SaveMeta(meta);

    public virtual IReadOnlyList<KeyValuePair<RegisterKey, RegisterRecord>> Scan(RegisterKey? after, int limit, out long commit) =>
        disk.Scan(after, limit, out commit);
}
