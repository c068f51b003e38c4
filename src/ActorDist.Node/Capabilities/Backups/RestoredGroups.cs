using System.Collections.Concurrent;
using ActorDist.Autoscale.Convergence.Converging;
using ActorDist.Autoscale.Convergence.Running;
using ActorDist.Autoscale.Convergence.Schedules;
using ActorDist.Cluster.Backups;
using ActorDist.Cluster.Backups.Parts;
using ActorDist.Cluster.Health;

namespace ActorDist.Node.Capabilities.Backups;

/// <summary>
/// Shows restored scaling groups to their owners as paused until <c>backup finish</c>, because their desired size is outdated until the
/// clients have resent their requests. A real pause would reject those requests.
/// </summary>
internal sealed class RestoredGroups(IGroupRecords records, RestoreNotes notes, CloudComparison cloud) : IGroupRecords
{
    /// <summary>A restore sets a group's epoch to the Unix time in milliseconds. Other groups count from 0.</summary>
    public const long FirstRestoredEpoch = 1_000_000_000_000;

    /// <summary>After a restore, new registers start above this version. So other clusters need no further read.</summary>
    private const long FirstRestoredVersion = 1L << 40;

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
                "Resend the requests made since the backup, then run 'backup finish' to compare the groups with the cloud.")]
            : [];
    }

    /// <summary>Whether the group was on hold when this node last read it.</summary>
    public bool WasHeld(string group) => _held.ContainsKey(group);

    private async Task<RecordReply> WithHoldAsync(string group, Func<string, Task<RecordReply>> readAsync)
    {
        var wasReleased = _released.ContainsKey(group);
        var reply = await readAsync(group);
        var isRestored = reply.Epoch >= FirstRestoredEpoch;
        try
        {
            if (reply.Goal is { } goal
                && (isRestored ? !wasReleased : goal.Servers.Count == 0 && reply.RegisterVersion >= FirstRestoredVersion))
            {
                if (await (isRestored ? IsRestoredGroupHeldAsync(group) : IsNewGroupHeldAsync(group)))
                {
                    _held[group] = true;
                    return reply with { Goal = goal with { IsPaused = true } };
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
        {
            if (await cloud.CompareAsync(group, CancellationToken.None) is not null)
                return true;
            await notes.AddAsync(notes.Matched(group));
        }

        _released[group] = true;
        return false;
    }

    /// <summary>A resent request creates its group again with a new ID, while the original's servers still run as orphans.</summary>
    private async Task<bool> IsNewGroupHeldAsync(string group) =>
        (await notes.HasAsync(notes.HoldsAllGroups) || await notes.HasAsync(notes.HoldsDifferingGroups))
        && (await cloud.OrphansAsync(CancellationToken.None)).Exists(orphan => CloudComparison.HaveSameTenant(orphan.Group, group));
}
