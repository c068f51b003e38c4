using System.Collections.Concurrent;
using ActorDist.Autoscale.Convergence.Converging;
using ActorDist.Autoscale.Convergence.Running;
using ActorDist.Autoscale.Groups.Schedules;
using ActorDist.Cluster.Backups;
using ActorDist.Cluster.Backups.Parts;
using ActorDist.Cluster.Health;

namespace ActorDist.Node.Capabilities.Backups;

/// <summary>
/// Shows scaling groups to their owners as paused until <c>backup finish</c>, if they were restored or another cluster has taken their
/// servers. A real pause would reject the requests that clients resend after a restore.
/// </summary>
internal sealed class RestoredGroups(IGroupRecords records, RestoreNotes notes, CloudComparison cloud) : IGroupRecords
{
    /// <summary>A restore sets a group's epoch to the Unix time in milliseconds. Other groups count from 0.</summary>
    public const long FirstRestoredEpoch = 1_000_000_000_000;

    /// <summary>After a restore, new registers start above this version. So other clusters need no further read.</summary>
    private const long FirstRestoredVersion = 1L << 40;

    private const int MostNamed = 5;

    /// <summary>The groups on hold. The value is true if the reason is a restore into this cluster.</summary>
    private readonly ConcurrentDictionary<string, bool> _held = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, bool> _released = new(StringComparer.Ordinal);

    public async Task<RecordReply> ClaimAsync(string group)
    {
        // Every sweep wakes a dirty group on hold, and a claim is a write.
        if (_held.ContainsKey(group) && await ReadAsync(group) is { Goal.IsHeld: true } held)
            return held;
        return await WithHoldAsync(group, records.ClaimAsync);
    }

    public Task<RecordReply> ReadAsync(string group) => WithHoldAsync(group, records.ReadAsync);

    public Task<RecordReply> MarkDirtyAsync(string group, ConvergerOutput.MarkDirty command) => records.MarkDirtyAsync(group, command);

    public Task<RecordReply> RecordVictimsAsync(string group, ConvergerOutput.RecordVictims command) => records.RecordVictimsAsync(group, command);

    public async Task<RecordReply> SettleAsync(string group, ConvergerOutput.Settle command)
    {
        try
        {
            if (command.IsLost)
                await notes.AddAsync(notes.Lost(group));
        }
        catch (BackupException e)
        {
            return new RecordReply(RecordOutcome.Failed, Error: e.Message);
        }

        return await records.SettleAsync(group, command);
    }

    public Task<RecordReply> FireAsync(string group, Occurrence occurrence) => records.FireAsync(group, occurrence);

    Task<RecordReply> IGroupRecords.SkipAsync(string group, Occurrence expired) => records.SkipAsync(group, expired);

    public Task<GroupNeeds> NeedsAsync(string group) => records.NeedsAsync(group);

    public Task<IReadOnlyList<string>> ListAsync(string after, int limit) => records.ListAsync(after, limit);

    /// <summary>Names some restored groups that are still on hold, for the doctor. A lost group reports its own error.</summary>
    public async Task<IReadOnlyList<HealthFinding>> FindingsAsync()
    {
        var some = _held.Where(each => each.Value).Select(each => each.Key).Order(StringComparer.Ordinal).Take(MostNamed).ToList();
        await Task.WhenAll(some.Select(ReadAsync));
        return some.FindAll(_held.ContainsKey) is [_, ..] held
            ? [new HealthFinding(
                "restore",
                HealthStatus.Warning,
                $"Restored scaling groups are on hold and change no servers, including {string.Join(", ", held)}.",
                "If the backup's cluster is lost, resend the later requests and run 'backup finish'. In a drill, leave them on hold.")]
            : [];
    }

    /// <summary>Makes the next reads check the hold again, because a new restore has begun one.</summary>
    public void ForgetReleases() => _released.Clear();

    private async Task<RecordReply> WithHoldAsync(string group, Func<string, Task<RecordReply>> readAsync)
    {
        var wasReleased = _released.ContainsKey(group);
        var reply = await readAsync(group);
        var isRestored = reply.Epoch >= FirstRestoredEpoch;
        var isNew = reply is { Goal.Servers.Count: 0, RegisterVersion: >= FirstRestoredVersion };
        var mayAwaitFinish = isRestored ? !wasReleased : isNew;
        var mayBeLost = reply.Goal is { HasErrors: true, IsDeleting: false };
        try
        {
            if (reply.Goal is { } goal && (mayAwaitFinish || mayBeLost))
            {
                var awaitsFinish = mayAwaitFinish && await (isRestored ? IsRestoredGroupHeldAsync(group) : IsNewGroupHeldAsync(group));
                if (awaitsFinish || (mayBeLost && await notes.HasAsync(notes.Lost(group))))
                {
                    _held[group] = awaitsFinish;
                    return reply with { Goal = goal with { IsPaused = true, IsHeld = true } };
                }

                // Read the group again, because resent requests or an adoption may have changed it before its hold ended.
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

    private async Task<bool> IsRestoredGroupHeldAsync(string group)
    {
        if (await notes.HasAsync(notes.HoldsAllGroups))
            return true;
        if (cloud.HasCloud && await notes.HasAsync(notes.HoldsDifferingGroups) && !await notes.HasAsync(notes.Matched(group)))
            return true;
        _released[group] = true;
        return false;
    }

    /// <summary>A resent request creates its group again with a new ID, while the original's servers still run as orphans.</summary>
    private async Task<bool> IsNewGroupHeldAsync(string group) => await notes.AwaitsFinishAsync()
        && (await cloud.OrphansAsync(CancellationToken.None)).Exists(orphan => CloudComparison.HaveSameTenant(orphan.Group, group));
}
