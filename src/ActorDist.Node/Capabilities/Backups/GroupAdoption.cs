using ActorDist.Autoscale.Cloud;
using ActorDist.Autoscale.Convergence.Converging;
using ActorDist.Autoscale.Doors;
using ActorDist.Autoscale.Groups;
using ActorDist.Cluster.Backups;

namespace ActorDist.Node.Capabilities.Backups;

/// <summary>The work of <c>backup finish</c>: finds where held groups differ from the cloud, and adopts the servers that run.</summary>
internal sealed class GroupAdoption(RestoredGroups holds, CloudComparison comparison, ScalingGroups groups, ICloud? cloud = null)
    : IRestoredGroups
{
    private const int AtOnce = 16;

    public async Task<bool> ReleaseMatchingAsync(CancellationToken cancellation) =>
        (await ReadAllAsync(cancellation)).Exists(each => each.IsHeld || each.Reply.Error.Length > 0);

    public async Task<IReadOnlyList<CloudDifference>> CompareAsync(CancellationToken cancellation)
    {
        var all = await ReadAllAsync(cancellation);
        if (all.Find(each => each.Reply.Outcome is RecordOutcome.Failed or RecordOutcome.Unknown) is (var unread, { } failed, _))
            throw new BackupException($"{unread} cannot be compared with the cloud: {failed.Error}");
        var held = all.FindAll(each => each.IsHeld);
        List<CloudDifference> differences = [];
        foreach (var some in held.Chunk(AtOnce))
            differences.AddRange((await Task.WhenAll(some.Select(each => comparison.CompareAsync(each.Group, cancellation))))
                .OfType<CloudDifference>());
        var orphans = await comparison.OrphansAsync(cancellation);
        var recreated = held.FindAll(each => each.Reply is { Epoch: < RestoredGroups.FirstRestoredEpoch, Goal.IsDeleting: false });
        return [.. differences, .. orphans.Select(orphan => orphan with { Successor = SuccessorOf(orphan) })];

        // Names need not be unique. A guess could put servers under another group's policies.
        string? SuccessorOf(CloudDifference orphan) => orphans.Count(other => IsNamesake(orphan, other.Group, other.Name)) == 1
            && recreated.FindAll(each => IsNamesake(orphan, each.Group, each.Reply.Goal!.ServerName)) is [var only] ? only.Group : null;
    }

    public async Task AdoptAsync(IReadOnlyList<CloudDifference> differences, CancellationToken cancellation)
    {
        var sizes = differences.Where(each => each.Desired is not null)
            .ToDictionary(each => each.Group, each => each.Servers.Count, StringComparer.Ordinal);
        var moves = differences.Where(each => each.Successor is not null).Select(each => (Group: each.Successor!, each.Servers)).ToList();
        foreach (var (group, servers) in moves)
            sizes[group] = servers.Count + (sizes.TryGetValue(group, out var own) ? own : (await StateAsync(group)).Desired);

        // Set the sizes first, because the hold of a new group ends when the last orphan has moved.
        foreach (var some in sizes.Chunk(AtOnce))
            await Task.WhenAll(some.Select(each => ResizeAsync(each.Key, each.Value))).WaitAsync(cancellation);
        foreach (var (group, servers) in moves)
        {
            foreach (var server in servers)
                await MoveAsync(group, server, cancellation);
        }
    }

    private static bool IsNamesake(CloudDifference orphan, string group, string name) =>
        CloudComparison.HaveSameTenant(orphan.Group, group) && string.Equals(orphan.Name, name, StringComparison.Ordinal);

    private static BackupException Unfinished(string problem) =>
        new($"The groups stay on hold. {problem.TrimEnd('.')}. Run 'backup finish --adopt' again.");

    private async Task<List<(string Group, RecordReply Reply, bool IsHeld)>> ReadAllAsync(CancellationToken cancellation)
    {
        List<(string, RecordReply, bool)> all = [];
        foreach (var some in (await comparison.GroupsAsync()).Chunk(AtOnce))
        {
            var replies = await Task.WhenAll(some.Select(holds.ReadAsync)).WaitAsync(cancellation);
            all.AddRange(some.Zip(replies, (group, reply) => (group, reply, reply.Goal is not null && holds.WasHeld(group))));
        }

        return all;
    }

    private async Task<GroupState> StateAsync(string group) =>
        await comparison.ReadAsync(group) ?? throw Unfinished($"{group} was deleted");

    private async Task ResizeAsync(string group, int servers)
    {
        if (servers > GroupLimits.MaxEntities)
            throw Unfinished($"{group} has {servers} servers, and the limit is {GroupLimits.MaxEntities}. Delete some");
        var answer = await groups.DecideAsync(group, key: null, stamp => new GroupCommand.Adopt(stamp, servers));
        if (answer.Reply is not { Outcome: GroupOutcome.Done })
            throw Unfinished($"The size of {group} was not confirmed: {answer.Reply?.Outcome.ToString() ?? answer.Error}");
    }

    private async Task MoveAsync(string group, string server, CancellationToken cancellation)
    {
        // Use the owner's epoch. The resize woke the owner, which may claim a new one meanwhile.
        var answer = new CloudAnswer(CloudOutcome.Stale);
        for (var attempt = 0; attempt < 2 && answer.Outcome is CloudOutcome.Stale; attempt++)
            answer = await cloud!.AdoptAsync(group, Math.Max(1, (await StateAsync(group)).Fence), server, cancellation);
        if (answer.Outcome is not CloudOutcome.Done)
            throw Unfinished($"The move of {server} to {group} was not confirmed: {answer.Error}");
    }
}
