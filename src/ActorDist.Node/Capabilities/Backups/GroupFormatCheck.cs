using ActorDist.Autoscale.GroupAccess.Naming;
using ActorDist.Autoscale.Groups;
using ActorDist.Cluster.Backups;
using ActorDist.Cluster.Membership;
using ActorDist.Core.Consensus;
using Akka.Actor;

namespace ActorDist.Node.Capabilities.Backups;

/// <summary>Keeps a restore from storing groups that this cluster could not read after a rollback.</summary>
internal sealed class GroupFormatCheck(ActorSystem system) : IRestoreCheck
{
    public void Check(RegisterKey key, ReadOnlyMemory<byte> content)
    {
        var version = ClusterVersion.Get(system);
        var isTooNew = key.Kind switch
        {
            ScalingGroupStateMachine.KindName =>
                !version.Allows(NodeDescription.WireOfAddedFields) && GroupStateEncoding.Decode(content).HasAddedFields,
            RenameMarkStateMachine.KindName => !version.Allows(RenameMarkStateMachine.SinceClusterVersion),
            _ => false,
        };
        if (isTooNew)
        {
            throw new BackupException(
                $"Nothing was restored: {key} has a format that older versions cannot read. Run 'cluster finalize-upgrade' first.");
        }
    }
}
