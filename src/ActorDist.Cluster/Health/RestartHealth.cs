using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Replicas;
using ActorDist.Cluster.Storage;
using Akka.Actor;
using Akka.Cluster;
using Member = ActorDist.Core.Consensus.Member;
using ReplicaId = ActorDist.Core.Consensus.ReplicaId;

namespace ActorDist.Cluster.Health;

/// <summary>Collects the input of <see cref="RestartRules"/> from this node and its peers.</summary>
internal sealed class RestartHealth(
    Member self, ActorSystem system, NodeDirectory directory, IReplicas replicas, RepairHealth repair, INodeStorage storage)
{
    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(system);
    private readonly NodeSurvey _survey = new(system, ConditionReporter.Name);
    private volatile bool _hasCaughtUp;

    /// <summary>Why this node has not caught up since its start, or null. The node must already know the replica set.</summary>
    public string? WhyBehind()
    {
        // A change of the replica set restarts the comparison on every node at once. That must not take them all out of service.
        if (_hasCaughtUp)
            return null;

        var reason = RestartRules.WhyBehind(self, replicas.View.Configuration, repair.Status);
        if (reason is null)
            _hasCaughtUp = true;
        return reason;
    }

    /// <summary>Asks every replica. The failure detector would miss a full disk, and a crash in the last few seconds.</summary>
    public async Task<StopVerdict> CheckStopAsync()
    {
        var nodes = ReplicaNodes.ByDisk(directory.Nodes);
        var replicaNodes = nodes.Where(node => IsReplica(node.Key));
        var answers = await Task.WhenAll(replicaNodes.Select(node => AskAsync(node.Value)));
        var outsiders = nodes.Where(node => !IsReplica(node.Key)).Select(node => node.Value.Name);
        return RestartRules.CheckStop(self.Id, replicas.View.Configuration, [.. answers.OfType<ReplicaCondition>()], [.. outsiders]);

        bool IsReplica(ReplicaId disk) => replicas.View.Configuration.IndexOf(disk) >= 0;
    }

    /// <summary>This node's answer to <see cref="CheckStopAsync"/>.</summary>
    public async Task<ReplicaCondition> ExamineAsync(StopIntent intent)
    {
        var view = replicas.View;
        var canWrite = view.WaitingFor is null && await CanSyncAsync();
        var isRepaired = RestartRules.IsRepaired(self, view.Configuration, repair.Status);
        var isLeaving = _cluster.SelfMember.Status is MemberStatus.Leaving or MemberStatus.Exiting or MemberStatus.Down;
        return new ReplicaCondition(self.Id, canWrite, isRepaired, isLeaving ? StopIntent.Stopping : intent);
    }

    private async Task<bool> CanSyncAsync()
    {
        var synced = new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously);
        try
        {
            var isAccepted = storage.TryCommit(DiskStallActor.TestWrite(storage), failure => synced.SetResult(failure is null));
            return isAccepted && await synced.Task;
        }
        catch (StorageFailedException)
        {
            // The storage reports its own failure, and stops the node.
            return false;
        }
    }

    private Task<ReplicaCondition?> AskAsync(NodeDescription node) =>
        _survey.AskAsync<ReplicaCondition>(node, ConditionReporter.Ask.Instance);
}
