using System.Text.Json.Nodes;
using ActorDist.Harness.Verdicts;
using ActorDist.Simulation.Scheduling;

namespace ActorDist.ExerciseHost;

/// <summary>
/// Interrupts a stream of requests, sends the unanswered ones again, and counts the servers. Links are slow and requests are close
/// together, so one fault catches some request in each of its steps.
/// </summary>
internal sealed class OnceWorkload(ExerciseCluster cluster)
{
    private const int MostServers = 4;
    private const int PerRound = 70;
    private const int MostNamed = 4;

    /// <summary>So many requests before a kill, the victim loses one link. Two writes that it sends at once can then part.</summary>
    private const int AfterCut = 30;

    private static readonly TimeSpan Latency = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan Spacing = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan RetryTimeout = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan HealthyTimeout = TimeSpan.FromSeconds(15);

    private int _requests;

    private long Asked => Enumerable.Range(1, _requests).Sum(ServersOf);

    public async Task<string> RunAsync(Random random)
    {
        // n1 is the oldest node, and so has the shard coordinator.
        var victim = random.Next(2, 4);
        int[] survivors = [.. ExerciseCluster.Nodes.Except([victim])];
        cluster.SetLatency(Latency);
        await SendCopiesAsync();

        await InterruptAsync(survivors, () => cluster.Partition(victim, survivors), end: cluster.Heal);
        await InterruptAsync(survivors, () => cluster.Kill(victim), before: () => cluster.Partition(victim, survivors[1]));
        cluster.Heal();
        await cluster.RestartAsync(victim);
        await InterruptAsync([2, 3], () => cluster.Kill(1), before: () => cluster.Partition(1, victim));

        cluster.BeginRound();
        cluster.Note("clients", $"send r1 to r{_requests} again, which were all acknowledged");
        await RetryAsync([.. Enumerable.Range(1, _requests)], [2, 3], RetryTimeout);
        await CountAsync([2, 3]);
        return $"{_requests} requests added {Asked} servers, through partitions, two kills and all their retries.";
    }

    /// <summary>With equal amounts, a lost and a repeated request would cancel out.</summary>
    private static int ServersOf(int request) => 1 + (request % MostServers);

    private static string Show(List<int> requests)
    {
        var named = string.Join(", ", requests.Take(MostNamed).Select(request => $"r{request}"));
        return requests.Count > MostNamed ? $"{named} and {requests.Count - MostNamed} more" : named;
    }

    private static async Task<List<int>> UnansweredAsync(Dictionary<int, Task<bool>> sent)
    {
        await Task.WhenAll(sent.Values);
        return [.. sent.Where(each => !each.Value.Result).Select(each => each.Key)];
    }

    /// <summary>These requests also start the shards on all nodes.</summary>
    private async Task SendCopiesAsync()
    {
        cluster.BeginRound();
        _requests = PerRound;
        List<int> requests = [.. Enumerable.Range(1, _requests)];
        cluster.Note("clients", $"send r1 to r{_requests}, each for 1 to {MostServers} servers and through all three nodes at once");
        await Task.WhenAll(ExerciseCluster.Nodes.Select(node => RetryAsync(requests, [node], HealthyTimeout)));
        await CountAsync(ExerciseCluster.Nodes);
    }

    private async Task InterruptAsync(int[] nodes, Action fault, Action? before = null, Action? end = null)
    {
        cluster.BeginRound();
        cluster.Note("clients", $"send r{_requests + 1} to r{_requests + PerRound} one after another");
        var sent = new Dictionary<int, Task<bool>>();
        for (var count = 0; count < PerRound; count++)
        {
            if (count == PerRound - AfterCut)
                before?.Invoke();
            _requests++;
            sent[_requests] = SendAsync(_requests, nodes);
            await Task.Delay(Spacing);
        }

        fault();
        var unanswered = await UnansweredAsync(sent);
        if (unanswered is [])
            throw new ExerciseEndedException(Verdict.Unknown, "The fault interrupted no request, so the run has tested no retry.");
        end?.Invoke();
        cluster.Note("clients", $"got no answer to {Show(unanswered)}, and send those again");
        await RetryAsync(unanswered, nodes, RetryTimeout);
        await CountAsync(nodes);
    }

    private async Task<bool> SendAsync(int request, int[] nodes) =>
        await cluster.SendAsync(HttpMethod.Put, nodes[request % nodes.Length], $"requests/r{request}?servers={ServersOf(request)}")
            is not null;

    private async Task RetryAsync(List<int> requests, int[] nodes, TimeSpan timeout)
    {
        var deadline = Scheduler.Now + timeout;
        while (true)
        {
            requests = await UnansweredAsync(requests.ToDictionary(request => request, request => SendAsync(request, nodes)));
            if (requests is [])
                return;
            if (Scheduler.Now > deadline)
                throw new ExerciseEndedException(Verdict.Unknown, $"{Show(requests)} got no answer for {timeout.TotalSeconds} s.");
            await Task.Delay(TimeSpan.FromSeconds(1));
        }
    }

    /// <summary>Every request has been acknowledged by now, so only one count is right.</summary>
    private async Task CountAsync(int[] nodes)
    {
        cluster.Note("clients", "have an acknowledgement for every request");
        var asked = Asked;
        foreach (var node in nodes)
        {
            var counted = await CountAsync(node);
            cluster.Note("clients", $"count the servers through n{node}: {counted}");
            if (counted == asked)
                continue;
            var cause = counted > asked ? "A request was executed more than once." : "An acknowledged request was not executed.";
            throw new ExerciseEndedException(
                Verdict.Violated, $"{_requests} requests asked for {asked} servers, but there are {counted}. {cause}");
        }
    }

    private async Task<long> CountAsync(int node)
    {
        var deadline = Scheduler.Now + RetryTimeout;
        JsonNode? reply;
        while ((reply = await cluster.SendAsync(HttpMethod.Get, node, "servers")) is null && Scheduler.Now < deadline)
            await Task.Delay(TimeSpan.FromSeconds(1));
        if (reply is JsonObject && reply["servers"] is JsonValue number && number.TryGetValue<long>(out var servers))
            return servers;
        var answer = reply?.ToJsonString() ?? "an error";
        throw new ExerciseEndedException(Verdict.Unknown, $"GET /servers through n{node} must return a number \"servers\", not {answer}.");
    }
}
