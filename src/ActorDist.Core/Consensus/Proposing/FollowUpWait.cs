using System.Runtime.InteropServices;

namespace ActorDist.Core.Consensus.Proposing;

/// <summary>
/// Decides whether a busy register's next round waits for clients that resubmit as soon as they get a reply. Waiting lets them share one
/// round instead of alternating in groups. It is suspended for a while if more than one wait in three times out.
/// </summary>
[StructLayout(LayoutKind.Auto)]
internal struct FollowUpWait
{
    /// <summary>
    /// The smallest batch worth waiting for. Two requests often coincide by accident, so two suffice only if the state machine predicts
    /// them.
    /// </summary>
    private const int MinBatch = 3;

    private const int MaxCredit = 8;
    private const int CostOfTimeout = 2;
    private const int SuspendedRounds = 32;

    private int _credit;
    private int _suspendedFor;

    /// <summary>The batch size to wait for, as set by <see cref="ShouldWait"/>.</summary>
    public int Expected { get; private set; }

    /// <summary>Whether the next round should wait for follow-up requests from the clients of the last one.</summary>
    /// <param name="followUps">The expected number of follow-up requests.</param>
    /// <param name="arePredicted">Whether the state machine predicted that number.</param>
    /// <param name="waiting">Requests already queued.</param>
    /// <param name="limit">The maximum batch size.</param>
    public bool ShouldWait(int followUps, bool arePredicted, int waiting, int limit)
    {
        if (_suspendedFor > 0)
        {
            _suspendedFor--;
            return false;
        }

        Expected = Math.Min(followUps + waiting, limit);
        var minBatch = arePredicted ? 2 : MinBatch;
        return Expected >= minBatch && waiting < Expected;
    }

    /// <summary>Records that all expected requests arrived in time.</summary>
    public void RecordArrival() => _credit = Math.Min(_credit + 1, MaxCredit);

    /// <summary>Records that the wait timed out.</summary>
    public void RecordTimeout()
    {
        if (_credit >= CostOfTimeout)
        {
            _credit -= CostOfTimeout;
            _suspendedFor = 0;
        }
        else
        {
            _credit = 0;
            _suspendedFor = SuspendedRounds;
        }
    }
}
