using ActorDist.Testbed.Clients;
using ActorDist.Testbed.Processes;

namespace ActorDist.SimulationHost;

/// <summary>Watches the cluster and changes its replica set through the HTTP API.</summary>
internal sealed class Operator(IReadOnlyList<SimulatedNode> nodes, MachineLog log)
{
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    /// <summary>Sends one request to a random running node, and describes the reply.</summary>
    public async Task<string> ChangeReplicasAsync(object change)
    {
        var node = nodes.Shuffle().OrderBy(each => !each.Machine.IsRunning).First();
        var reply = await NodeHttp.SendAsync(
            HttpMethod.Post, new Uri(node.Spec.Http, "v1/replicas"), NodeHttp.Json(change), RequestTimeout, CancellationToken.None);
        var answer = $"{node.Name} answered {System.Text.Json.JsonSerializer.Serialize(change, NodeHttp.Format)}: {(reply.IsDone ? "done" : reply.Error)}";
        Console.WriteLine(answer);
        return answer;
    }

    /// <summary>Waits until all nodes are ready replicas, and adds or replaces those that are not. Returns the remaining problem, or null.</summary>
    public async Task<string?> RepairAsync(TimeSpan timeout)
    {
        string? problem = null;
        await Polling.UntilAsync(async _ => (problem = await RepairOnceAsync()) is null, timeout, Interval, CancellationToken.None);
        return problem;
    }

    private async Task<string?> RepairOnceAsync()
    {
        if (nodes.FirstOrDefault(node => !node.Machine.IsRunning) is { } ended)
            return $"{ended.Name} is not running. Its log ends with: {log.LastLineOf(ended.Name)}";
        try
        {
            foreach (var node in nodes)
            {
                var members = await node.Client.MembersAsync(CancellationToken.None);
                if (nodes.FirstOrDefault(other => members.Member(other.Name) is not { IsUp: true } || members.Suspects(other.Name)) is { } absent)
                    return $"{node.Name} does not see {absent.Name} as a reachable member that is Up";
                if (!await node.Client.IsReadyAsync(CancellationToken.None))
                    return $"{node.Name} is not ready: {string.Join("; ", await node.Client.ReasonsAsync(CancellationToken.None))}";
            }

            var view = await nodes[0].Client.ReplicasAsync(CancellationToken.None);
            if (view.Joint)
                return await ChangeReplicasAsync(new { Cancel = true });
            string[] missing = [.. view.Reports.Where(report => !report.IsMember).Select(report => report.Node)];
            return missing.Length > 0 ? await ChangeReplicasAsync(new { Add = missing, Remove = missing.Intersect(view.Replicas, StringComparer.Ordinal) })
                : view.Reports.Count < nodes.Count ? $"only {view.Reports.Count} replicas answer"
                : null;
        }
        catch (HttpRequestException e)
        {
            return e.Message;
        }
    }
}
