using ActorDist.Autoscale.Cloud;
using ActorDist.Autoscale.Convergence.Converging;
using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.Groups;
using ActorDist.Cluster.Backups;
using ActorDist.Cluster.Backups.Parts;

namespace ActorDist.Node.Capabilities.Backups;

/// <summary>The work of <c>backup finish</c>: compares the held groups with the cloud, and takes their servers over.</summary>
internal sealed class GroupAdoption(
    RestoredGroups holds, RestoreNotes notes, CloudComparison comparison, ScalingGroups groups, ICloud? cloud = null)
    : IRestoredGroups
{
    private const int AtOnce = 16;
    private const int MostNamed = 3;

    public bool IsGroup(string key) => key.StartsWith($"{ScalingGroupStateMachine.KindName}/", StringComparison.Ordinal);

    public async Task<bool> AnyHeldAsync(CancellationToken cancellation)
    {
        holds.ForgetReleases();
        return (await ReadAllAsync(cancellation)).Exists(each => each.Reply is { Goal.IsHeld: true } or { Error.Length: > 0 });
    }

    public async Task TakeOverAsync(FinishMode mode, Action<CloudDifference>? report, CancellationToken cancellation)
    {
        var all = await ReadAllAsync(cancellation);
        if (all.Find(each => each.Reply.Outcome is RecordOutcome.Failed or RecordOutcome.Unknown) is (var unread, { } failed))
            throw Unfinished($"{unread} cannot be read: {failed.Error}");
        List<(string Group, RecordReply Reply)> held = [];
        foreach (var some in all.Chunk(AtOnce))
        {
            var needsTakeover = await Task.WhenAll(some.Select(each => NeedsTakeoverAsync(each.Group, each.Reply, cancellation)));
            held.AddRange(some.Where((_, index) => needsTakeover[index]));
        }

        if (mode is FinishMode.Match && await CompareAsync(held, report, cancellation) is [_, ..] differences)
            throw Differing(differences);
        foreach (var some in held.Chunk(AtOnce))
            await Task.WhenAll(some.Select(each => OwnAsync(each.Group, Math.Max(1, each.Reply.Epoch), cancellation)));

        // Count the servers only now, when the former owner can no longer change them.
        if (mode is FinishMode.Adopt or FinishMode.AdoptUnmarked)
            await AdoptAsync(await CompareAsync(held, report, cancellation), mode is FinishMode.AdoptUnmarked, cancellation);
        foreach (var some in held.Where(each => each.Reply.Goal!.HasErrors).Chunk(AtOnce))
            await Task.WhenAll(some.Select(each => notes.RemoveAsync(notes.Lost(each.Group)))).WaitAsync(cancellation);
    }

    /// <summary>A group is put on hold only at its next listing after it has lost its servers, and a paused group makes none.</summary>
    private async Task<bool> NeedsTakeoverAsync(string group, RecordReply reply, CancellationToken cancellation)
    {
        if (reply.Goal is { IsHeld: true })
            return true;
        if (cloud is null || reply.Goal is not { IsDeleting: false })
            return false;

        var listing = await cloud.ListAsync(group, cancellation);
        return listing.Error is { } error ? throw Unfinished($"The owner of {group} is unknown: {error}") : listing.OtherOwner is not null;
    }

    private async Task<List<CloudDifference>> CompareAsync(
        List<(string Group, RecordReply Reply)> held, Action<CloudDifference>? report, CancellationToken cancellation)
    {
        List<CloudDifference> differences = [];
        foreach (var some in held.Chunk(AtOnce))
            differences.AddRange((await Task.WhenAll(some.Select(each => comparison.CompareAsync(each.Group, cancellation))))
                .OfType<CloudDifference>());
        var orphans = await notes.AwaitsFinishAsync() ? await comparison.OrphansAsync(cancellation) : [];
        var recreated = held.FindAll(each =>
            each.Reply is { Epoch: < RestoredGroups.FirstRestoredEpoch, Goal: { IsDeleting: false, Servers.Count: 0 } });
        differences.AddRange(orphans.Select(orphan => orphan with { Successor = SuccessorOf(orphan) }));
        differences.ForEach(difference => report?.Invoke(difference));
        return differences;

        // Names need not be unique. A guess could put servers under another group's policies.
        string? SuccessorOf(CloudDifference orphan) => orphans.Count(other => IsNamesake(orphan, other.Group, other.Name)) == 1
            && recreated.FindAll(each => IsNamesake(orphan, each.Group, each.Reply.Goal!.ServerName)) is [var only] ? only.Group : null;
    }

    private async Task AdoptAsync(List<CloudDifference> differences, bool movesUnmarked, CancellationToken cancellation)
    {
        var sizes = differences.Where(each => each.Desired is not null)
            .ToDictionary(each => each.Group, each => each.Servers.Count, StringComparer.Ordinal);
        var moves = differences.FindAll(each => each.Successor is not null && (movesUnmarked || !each.IsUnmarked));
        foreach (var orphans in moves)
        {
            var group = orphans.Successor!;
            sizes[group] = orphans.Servers.Count + (sizes.TryGetValue(group, out var own) ? own : (await StateAsync(group)).Desired);
        }

        // Set the sizes first, because the hold of a new group ends when the last orphan has moved.
        foreach (var some in sizes.Chunk(AtOnce))
            await Task.WhenAll(some.Select(each => ResizeAsync(each.Key, each.Value))).WaitAsync(cancellation);
        foreach (var orphans in moves)
        {
            await OwnAsync(orphans.Group, RestoredGroups.FirstRestoredEpoch, cancellation);
            foreach (var server in orphans.Servers)
                await MoveAsync(orphans.Successor!, server, cancellation);
        }
    }

    private static bool IsNamesake(CloudDifference orphan, string group, string name) =>
        CloudComparison.HaveSameTenant(orphan.Group, group) && string.Equals(orphan.Name, name, StringComparison.Ordinal);

    private static BackupException Unfinished(string problem) =>
        new($"The groups stay on hold. {problem.TrimEnd('.')}. Repeat the command.");

    private static BackupException Differing(List<CloudDifference> differences) => new(
        $"The groups stay on hold, because the cloud differs: {string.Join("; ", differences.Take(MostNamed))}"
        + $"{(differences.Count > MostNamed ? $"; and {differences.Count - MostNamed} more" : "")}. Resend any missing "
        + "requests. Then add --adopt to keep the servers that run, or --force to let the groups create and delete servers.");

    private async Task<List<(string Group, RecordReply Reply)>> ReadAllAsync(CancellationToken cancellation)
    {
        List<(string, RecordReply)> all = [];
        foreach (var some in (await comparison.GroupsAsync()).Chunk(AtOnce))
            all.AddRange(some.Zip(await Task.WhenAll(some.Select(holds.ReadAsync)).WaitAsync(cancellation)));
        return all;
    }

    private async Task OwnAsync(string group, long epoch, CancellationToken cancellation)
    {
        if (cloud is not null && await cloud.TakeOverAsync(group, epoch, cancellation) is { Outcome: not CloudOutcome.Done } answer)
            throw Unfinished($"The takeover of {group} was not confirmed: {answer.Error}");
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
