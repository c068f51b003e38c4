using ActorDist.Autoscale.Requests.Records;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Idempotency;

namespace ActorDist.Autoscale.Requests.Keyed;

/// <summary>
/// Checks whether a keyed request's idempotency record may have expired. Records expire by cluster uptime, but a
/// <see cref="RequestTarget"/> has only a wall-clock time. To relate the two, the cluster stores a note with the uptime period in which
/// each wall-clock hour was first seen.
/// </summary>
internal sealed class KeyLifetime(RequestRegisters registers, IdempotencySettings settings)
{
    /// <summary>An arbitrary constant that separates the notes from idempotency records, whose identities are hashes.</summary>
    public const ulong Notes = 0x6b65_7965_642d_6174;

    private long _noted = -1;

    /// <summary>Call before a request is first sent to its group.</summary>
    public async Task BeginAsync(RequestTarget target)
    {
        if (Volatile.Read(ref _noted) == SlotOf(target))
            return;
        await UptimeSinceAsync(target);
        Volatile.Write(ref _noted, SlotOf(target));
    }

    /// <summary>Requires the request to be recent by both uptime and wall clock, because a stored request may have no note.</summary>
    public async Task<bool> MayResendAsync(RequestTarget target, long nowMs) =>
        Math.Abs(nowMs - target.AtMs) < settings.Remember.TotalMilliseconds / 2 && await UptimeSinceAsync(target) < settings.Remember / 2;

    private long SlotOf(RequestTarget target) => target.AtMs - (target.AtMs % (long)settings.Period.TotalMilliseconds);

    private async Task<TimeSpan> UptimeSinceAsync(RequestTarget target)
    {
        var period = await registers.ReadPeriodAsync();
        var note = await registers.ExecuteAsync(
            KeyRecordStateMachine.KeyOf(new OpId(Notes, (ulong)SlotOf(target))),
            KeyRecordStateMachine.Claim(new KeyRecord(Request: 0, period, Reply: default, Period: long.MaxValue)),
            read: null);
        return (period - KeyRecord.Decode(note).Version) * settings.Period;
    }
}
