using System.Text.Json;
using System.Text.Json.Nodes;
using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Simulation;
using ActorDist.Testbed.Processes;

namespace ActorDist.SimulationHost;

/// <summary>Watches the cluster and changes its replica set through the HTTP API.</summary>
internal sealed class Operator(IReadOnlyList<SimulatedNode> all, MachineLog log)
{
    /// <summary>How long a cluster without faults may take to serve again.</summary>
    public static readonly TimeSpan RecoveryTimeout = TimeSpan.FromSeconds(180);

    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    /// <summary>Sends one request to a random running node, and describes the reply.</summary>
    public async Task<string> ChangeReplicasAsync(object change) => (await SendAsync(change)).Text;

    /// <summary>Removes a replica. Returns whether the cluster said that its disk may be discarded.</summary>
    public async Task<bool> RetireAsync(SimulatedNode node) =>
        (await SendAsync(new { Remove = (string[])[node.Name] })).Reply is { IsDone: true } reply && reply.Json["passedOver"] is not JsonArray { Count: > 0 };

    /// <summary>Waits until all nodes are ready. Returns the remaining problem, or null.</summary>
    /// <param name="timeout">How long to wait.</param>
    /// <param name="addReplicas">Also adds or replaces the nodes that are not replicas.</param>
    public Task<string?> RepairAsync(TimeSpan timeout, bool addReplicas = true) =>
        Polling.UntilNoProblemAsync(() => RepairOnceAsync(addReplicas), timeout, Interval, CancellationToken.None);

    /// <exception cref="ClusterException">The cluster did not recover.</exception>
    public async Task RequireHealthyAsync()
    {
        if (await RepairAsync(RecoveryTimeout) is { } problem)
            throw new ClusterException(problem);
    }

    private async Task<(Reply Reply, string Text)> SendAsync(object change)
    {
        var node = all.Shuffle().OrderBy(each => !each.Machine.IsRunning).First();
        var reply = await NodeHttp.SendAsync(
            HttpMethod.Post, new Uri(node.Spec.Http, "v1/replicas"), NodeHttp.Json(change), RequestTimeout, CancellationToken.None);
        var text = $"{node.Name} answered {JsonSerializer.Serialize(change, NodeHttp.Format)}: {(reply.IsDone ? "done" : reply.Error)}";
        Console.WriteLine(text);
        return (reply, text);
    }

    private async Task<string?> RepairOnceAsync(bool addReplicas)
    {
        var nodes = all.Where(node => node.IsInService).ToList();
        if (nodes.FirstOrDefault(node => !node.Machine.IsRunning) is { } ended)
            return $"{ended.Name} is not running. Its log ends with: {log.LastLineOf(ended.Name)}";
        try
        {
            foreach (var node in nodes)
            {
                var members = await node.Client.MembersAsync(CancellationToken.None);
                if (nodes.FirstOrDefault(other => members.Member(other.Name) is not { IsUp: true } || members.Suspects(other.Name)) is { } absent)
                {
                    return $"{node.Name} does not see {absent.Name} as a reachable member that is Up. "
                        + $"The log of {absent.Name} ends with: {log.LastLineOf(absent.Name)}";
                }

                if (!await node.Client.IsReadyAsync(CancellationToken.None))
                    return $"{node.Name} is not ready: {string.Join("; ", await node.Client.ReasonsAsync(CancellationToken.None))}";
            }

            if (!addReplicas)
                return null;
            var view = await nodes[0].Client.ReplicasAsync(CancellationToken.None);
            if (view.Joint)
                return await ChangeReplicasAsync(new { Cancel = true });
            var spares = all.Where(node => node.IsSpare).Select(node => node.Name).ToList();
            string[] missing = [.. view.Reports.Where(report => !report.IsMember).Select(report => report.Node).Except(spares, StringComparer.Ordinal)];
            string[] surplus = [.. missing.Concat(spares).Intersect(view.Replicas, StringComparer.Ordinal)];
            return missing.Length + surplus.Length > 0 ? await ChangeReplicasAsync(new { Add = missing, Remove = surplus })
                : view.Reports.Count < nodes.Count ? $"only {view.Reports.Count} replicas answer"
                : null;
        }
        catch (HttpRequestException e)
        {
            return e.Message;
        }
    }
}
