using ActorDist.Autoscale.Convergence.Converging;
using ActorDist.Autoscale.Groups.Schedules;
using Akka.Event;

namespace ActorDist.Autoscale.Convergence.Running;

/// <summary>Fires a group's due schedule runs in order, and reports the runs that are too late.</summary>
internal static class ScheduleRunner
{
    /// <summary>Returns when nothing is due or the register fails. The register rejects a run that has already fired.</summary>
    /// <returns>The schedules afterwards, or null if a run is still due.</returns>
    public static async Task<IReadOnlyList<GroupSchedule>?> CatchUpAsync(
        string group, ConvergenceParts parts, ILoggingAdapter log, CancellationToken cancellation)
    {
        var reply = await parts.Records.ReadAsync(group);
        var windowMs = (long)parts.Settings.MisfireWindow.TotalMilliseconds;
        var nowMs = parts.Time.GetUtcNow().ToUnixTimeMilliseconds();
        var schedules = reply.Goal?.Schedules ?? [];
        foreach (var expired in schedules.Select(schedule => ScheduleClock.Expired(schedule, nowMs, windowMs)).OfType<Occurrence>())
        {
            log.Warning(
                "Group {Group}: policy {Policy}: {Note}. Raise actordist.autoscale.convergence.misfire-window to allow later runs",
                group, expired.Schedule.PolicyId, expired.SkipNote);
            reply = await parts.Records.SkipAsync(group, expired);
        }

        foreach (var ahead in schedules.Where(schedule => schedule.StartsAhead(nowMs)))
            reply = await parts.Records.SkipAsync(group, new Occurrence(ahead, nowMs) { SkipNote = "restarted, because the clock went back" });

        for (Occurrence? last = null; reply is { Outcome: RecordOutcome.Done, Goal: { } goal } && !cancellation.IsCancellationRequested;)
        {
            if (ScheduleClock.Due(goal.Schedules, nowMs, windowMs) is not [var due, ..])
                return goal.Schedules.Any(schedule => schedule.StartsAhead(nowMs)) ? null : goal.Schedules;
            if (due == last)
                break;
            reply = await parts.Records.FireAsync(group, last = due);
        }

        return null;
    }
}
