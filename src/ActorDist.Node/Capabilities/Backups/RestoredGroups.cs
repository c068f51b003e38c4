using System.Collections.Concurrent;
using ActorDist.Autoscale.Cloud;
using ActorDist.Autoscale.Convergence.Converging;
using ActorDist.Autoscale.Convergence.Planning;
using ActorDist.Autoscale.Convergence.Running;
using ActorDist.Autoscale.Convergence.Schedules;
using ActorDist.Cluster.Backups;
using ActorDist.Cluster.Backups.Parts;
using ActorDist.Cluster.Health;

namespace ActorDist.Node.Capabilities;

/// <summary>
/// Shows restored scaling groups to their owners as paused until <c>backup finish</c>, because their desired size is outdated until the
/// clients have resent their requests. A real pause would reject those requests.
/// </summary>
internal sealed class RestoredGroups(IGroupRecords records, RestoreNotes notes, ICloud? cloud) : IGroupRecords
{
    /// <summary>A restore sets a group's epoch to the Unix time in milliseconds. Other groups count from 0, and need no further read.</summary>
    public const long FirstRestoredEpoch = 1_000_000_000_000;

    private const int MostNamed = 5;

    private readonly ConcurrentDictionary<string, bool> _held = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, bool> _released = new(StringComparer.Ordinal);

    public Task<RecordReply> ClaimAsync(string group) => WithHoldAsync(group, records.ClaimAsync);

    public Task<RecordReply> ReadAsync(string group) => WithHoldAsync(group, records.ReadAsync);

    public Task<RecordReply> MarkDirtyAsync(string group, ConvergerOutput.MarkDirty command) => records.MarkDirtyAsync(group, command);

    public Task<RecordReply> RecordVictimsAsync(string group, ConvergerOutput.RecordVictims command) => records.RecordVictimsAsync(group, command);

    public Task<RecordReply> SettleAsync(string group, ConvergerOutput.Settle command) => records.SettleAsync(group, command);

    public Task<RecordReply> FireAsync(string group, Occurrence occurrence) => records.FireAsync(group, occurrence);

    Task<RecordReply> IGroupRecords.SkipAsync(string group, Occurrence expired) => records.SkipAsync(group, expired);

    public Task<GroupNeeds> NeedsAsync(string group) => records.NeedsAsync(group);

    public Task<IReadOnlyList<string>> ListAsync(string after, int limit) => records.ListAsync(after, limit);

    /// <summary>Names some groups that are still on hold, for the doctor.</summary>
    public async Task<IReadOnlyList<HealthFinding>> FindingsAsync()
    {
        var some = _held.Keys.Order(StringComparer.Ordinal).Take(MostNamed).ToList();
        await Task.WhenAll(some.Select(ReadAsync));
        return some.FindAll(_held.ContainsKey) is [_, ..] held
            ? [new HealthFinding(
                "restore",
                HealthStatus.Warning,
                $"Restored scaling groups are on hold and change no servers, including {string.Join(", ", held)}.",
                "Resend the requests made since the backup, check 'autoscale explain', then run 'backup finish'.")]
            : [];
    }

    /// <summary>The servers that a group has in the cloud.</summary>
    /// <exception cref="BackupException">The cloud does not answer.</exception>
    public static async Task<List<CloudServer>> ServersAsync(ICloud cloud, string group)
    {
        var listing = await cloud.ListAsync(group, CancellationToken.None);
        return listing.Error is { } error
            ? throw new BackupException($"The servers of the restored group {group} cannot be listed: {error}")
            : [.. listing.Servers.Where(server => ServerDestinies.Of(server.Status) is not (ServerDestiny.Gone or ServerDestiny.Ignore))];
    }

    private async Task<RecordReply> WithHoldAsync(string group, Func<string, Task<RecordReply>> readAsync)
    {
        var wasReleased = _released.ContainsKey(group);
        var reply = await readAsync(group);
        try
        {
            if (reply is { Epoch: >= FirstRestoredEpoch, Goal: { } goal } && !wasReleased)
            {
                if (await IsHeldAsync(group, goal, restoredMs: reply.Epoch))
                {
                    _held[group] = true;
                    return reply with { Goal = goal with { IsPaused = true } };
                }

                // Read the group again if its hold has just ended, because clients may have resent requests since the first read.
                if (_released.ContainsKey(group))
                    reply = await records.ReadAsync(group) with { Epoch = reply.Epoch };
            }
        }
        catch (BackupException e)
        {
            return new RecordReply(RecordOutcome.Failed, Error: e.Message);
        }

        if (reply.Outcome is RecordOutcome.Done or RecordOutcome.Gone)
            _held.TryRemove(group, out _);
        return reply;
    }

    private async Task<bool> IsHeldAsync(string group, ConvergenceGoal goal, long restoredMs)
    {
        if (await notes.HasAsync(notes.HoldsAllGroups))
            return true;
        if (cloud is not null && !goal.IsDeleting && await notes.HasAsync(notes.HoldsGrownGroups))
        {
            var servers = await ServersAsync(cloud, group);
            var recorded = goal.Servers.Select(server => server.Id).ToHashSet(StringComparer.Ordinal);
            if (servers.Exists(server => server.CreatedMs < restoredMs && !recorded.Contains(server.Id)))
                return servers.Count > goal.Desired;
        }

        _released[group] = true;
        return false;
    }
}
