using System.Diagnostics;
using ActorDist.Cluster.Crdts.Operations;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Replicas;
using Akka.Actor;

namespace ActorDist.Cluster.Crdts.CatchUp;

/// <summary>
/// Brings this node's CRDTs up to date with the other nodes. A node always lags slightly, and may lag far behind after an outage.
/// </summary>
internal sealed class CrdtCatchUp(ActorSystem system, NodeDirectory directory, CrdtSettings settings)
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(50);

    /// <summary>How often replicas confirm their clocks to each other.</summary>
    private static readonly TimeSpan ClockRound = TimeSpan.FromSeconds(1);

    /// <summary>Completes when this node has every update that the reachable nodes had at the time of the call.</summary>
    /// <returns>The names of the nodes that did not answer.</returns>
    /// <exception cref="CrdtUnansweredException">This node could not catch up.</exception>
    public async Task<IReadOnlyList<string>> WithAllAsync(CancellationToken cancellation)
    {
        try
        {
            await system.ActorSelection($"/user/{CatchUpActor.Name}").Ask<Akka.Done>(new CatchUpProtocol.CompareWithAll(), Patience, cancellation);
            List<string> silent = [];
            var reachable = new ReachableNodes(Akka.Cluster.Cluster.Get(system), directory);
            foreach (var node in reachable.ByDisk().Values)
            {
                if (!await WithAsync(node, reachable, cancellation))
                    silent.Add(node.Name);
            }

            return silent;
        }
        catch (AskTimeoutException)
        {
            throw new CrdtUnansweredException("timed out comparing this node's CRDTs with the other nodes");
        }
    }

    /// <summary>Catches up with one node's operations. Returns false if it stops answering.</summary>
    private async Task<bool> WithAsync(NodeDescription node, ReachableNodes reachable, CancellationToken cancellation)
    {
        var (survey, self) = (new NodeSurvey(system, OperationActor.Name), Akka.Cluster.Cluster.Get(system).SelfAddress);
        var question = OperationFrame.Question(reachable.ByDisk().FirstOrDefault(one => Address.Parse(one.Value.Address).Equals(self)).Key);
        for (var began = Stopwatch.GetTimestamp(); Stopwatch.GetElapsedTime(began) < Patience; await Task.Delay(ClockRound, cancellation))
        {
            if (await survey.AskAsync<OperationFrame>(node, question, settings.Timeout) is not { } has
                || !await DeliveredAsync(has, node, reachable, cancellation))
            {
                return false;
            }

            if (has.Items.Length != OperationFrame.MaxClocks)
                return true;
        }

        throw new CrdtUnansweredException($"this node did not catch up with the CRDTs of {node.Name} in time; use that node");
    }

    /// <summary>
    /// Waits until another node's operations are delivered locally. Returns false if that node becomes unreachable first.
    /// </summary>
    private async Task<bool> DeliveredAsync(OperationFrame has, NodeDescription node, ReachableNodes reachable, CancellationToken cancellation)
    {
        var (own, began) = (system.ActorSelection($"/user/{OperationActor.Name}"), Stopwatch.GetTimestamp());
        using var timer = new PeriodicTimer(Interval);
        while (await own.Ask<OperationProtocol.MissingOperations>(new OperationProtocol.FindMissing(has), settings.Timeout, cancellation) is { Object: { } lacked } lack)
        {
            if (!lack.IsReplica)
                throw new CrdtUnansweredException($"this node is no replica, so it has no operation-based CRDTs such as {lacked}; use {node.Name}");
            if (Stopwatch.GetElapsedTime(began) > Patience)
                throw new CrdtUnansweredException($"timed out fetching {lacked} from {node.Name}; use that node");
            if (!reachable.IsReachable(Address.Parse(node.Address)))
                return false;
            await timer.WaitForNextTickAsync(cancellation);
        }

        return true;
    }
}
