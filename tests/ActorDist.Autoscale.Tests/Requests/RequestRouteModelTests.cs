using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Requests;
using ActorDist.Autoscale.Requests.Records;
using Xunit;
using ModelNode = ActorDist.Autoscale.Tests.Requests.ModelCluster.Node;

namespace ActorDist.Autoscale.Tests.Requests;

/// <summary>IDs arrive as requests for "web" and as idempotency keys, while that name passes from group to group.</summary>
public sealed class RequestRouteModelTests
{
    private const int Duration = 3000;
    private const int Groups = 6;

    [Fact]
    public void Should_apply_an_id_once_per_group_and_only_under_its_name() => Sweep(first: 0, count: 10);

    [Fact]
    [FullTier]
    public void An_id_applies_once_per_group_for_many_seeds() => Sweep(first: 10, count: 200);

    private static void Sweep(int first, int count) =>
        Assert.InRange(Enumerable.Range(first, count).Sum(RunSeed), 30 * count, int.MaxValue);

    /// <returns>The number of executed requests.</returns>
    private static int RunSeed(int seed)
    {
        var cluster = new ModelCluster(seed);
        var (random, admin) = (cluster.Random, new ModelNode(cluster));
        string[] groups = [.. Enumerable.Range(0, Groups).Select(i => RequestModelTests.Create(cluster, "acme", i == 0 ? "web" : $"spare-{i}"))];
        ModelNode[] nodes = [.. Enumerable.Range(0, 5).Select(_ => new ModelNode(cluster) { RecordsApart = random.Next(2) < seed % 3 })];
        Traffic[] ids = [.. Enumerable.Range(0, 100).Select(i => new Traffic($"r{i}", [], []))];
        cluster.FaultRate = 0.03 * random.NextDouble();
        foreach (var id in ids)
        {
            var at = random.Next(Duration);
            for (var copies = random.Next(1, 5); copies > 0; copies--)
            {
                var group = random.Next(3) > 0 ? null : groups[Math.Min(Groups - 1, (at * Groups / Duration) + random.Next(2))];
                cluster.After(at + random.Next(random.Next(3) == 0 ? Duration : 15), () => Send(id, group));
            }
        }

        foreach (var next in Enumerable.Range(1, Groups - 1))
        {
            cluster.After(next * Duration / Groups, () => _ = PassNameAsync(next));
            cluster.After(random.Next(Duration), () => Crash(random.Next(nodes.Length)));
        }

        cluster.Run();
        cluster.FaultRate = 0;
        foreach (var id in ids)
        {
            cluster.After(0, () => Send(id, group: null));
            cluster.Run();
        }

        return ids.Count(id => Check($"seed {seed}: {id.Id}", id, cluster));

        void Crash(int index)
        {
            nodes[index].IsCrashed = true;
            nodes[index] = new ModelNode(cluster);
        }

        void Send(Traffic id, string? group)
        {
            var node = nodes[random.Next(nodes.Length)];
            if (group is null)
                id.Requests.Add(node.Store.WriteAsync(new ScalingEffect(id.Id, "acme/web", 1)));
            else
                id.Keys.Add((group, node.Groups.DecideAsync(group, id.Id, stamp => new GroupCommand.Scale(stamp, 1))));
        }

        // The last group gets no successor, so a request creates one.
        async Task PassNameAsync(int next)
        {
            if (next < Groups - 1)
                await admin.RenameAsync(groups[next], "web");
            await (random.Next(2) == 0 ? RequestModelTests.DeleteAsync(admin, groups[next - 1]) : admin.RenameAsync(groups[next - 1], "old"));
        }
    }

    private static bool Check(string label, Traffic id, ModelCluster cluster)
    {
        var applied = cluster.AppliedTo.FindAll(one => string.Equals(one.Id, id.Id, StringComparison.Ordinal));
        var byGroup = applied.ToLookup(one => one.Group, StringComparer.Ordinal);
        Assert.True(byGroup.Count == applied.Count, $"{label} was applied twice to one group");
        var byRequest = applied.ExceptBy(id.Keys.Select(key => key.Group), one => one.Group, StringComparer.Ordinal).ToList();
        Assert.True(byRequest is [] or [{ Name: "web" }], $"{label} was applied to {string.Join(", ", byRequest)}");
        foreach (var (group, answer) in id.Keys.Where(key => key.Answer.IsCompleted && key.Answer.Result.Reply is not null))
            Assert.True(answer.Result.Reply!.Outcome == GroupOutcome.Done == byGroup.Contains(group), $"{label} got {answer.Result.Reply}");

        // Each final rejection asks for a new ID: that of a group, and that of an ambiguous name.
        var writes = id.Requests.Where(write => write.IsCompleted).Select(write => write.Result).ToList();
        var isExecuted = writes.Exists(write => write.Status == EffectWriteStatus.Written);
        var isRejected = writes.Exists(write => write.Error?.Contains("use a new", StringComparison.Ordinal) == true);
        Assert.False(isExecuted && applied.Count == 0, $"{label} was lost");
        Assert.False(isRejected && (isExecuted || byRequest.Count > 0), $"{label} was rejected, but applied");
        return isExecuted;
    }

    private sealed record Traffic(string Id, List<Task<EffectWrite>> Requests, List<(string Group, Task<GroupAnswer> Answer)> Keys);
}
