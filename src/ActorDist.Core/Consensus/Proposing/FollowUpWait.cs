using System.Runtime.InteropServices;

namespace ActorDist.Core.Consensus;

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
    private const int Fewest = 3;

    private const int MostCredit = 8;
    private const int CostOfMiss = 2;
    private const int RoundsWithout = 32;

    private int _credit;
    private int _roundsLeft;

    /// <summary>The batch size to wait for, as set by <see cref="AreAwaited"/>.</summary>
    public int Expected { get; private set; }

    /// <summary>Whether the next round should wait for follow-up requests from the clients of the last one.</summary>
    /// <param name="sequels">The expected number of follow-up requests.</param>
    /// <param name="areForetold">Whether the state machine predicted that number.</param>
    /// <param name="waiting">Requests already queued.</param>
    /// <param name="limit">The maximum batch size.</param>
    public bool AreAwaited(int sequels, bool areForetold, int waiting, int limit)
    {
        if (_roundsLeft > 0)
        {
            _roundsLeft--;
            return false;
        }

        Expected = Math.Min(sequels + waiting, limit);
        return Expected >= (areForetold ? 2 : Fewest) && waiting < Expected;
    }

    /// <summary>Records that all expected requests arrived in time.</summary>
    public void Came() => _credit = Math.Min(_credit + 1, MostCredit);

    /// <summary>Records that the wait timed out.</summary>
    public void Missed() => (_credit, _roundsLeft) = _credit >= CostOfMiss ? (_credit - CostOfMiss, 0) : (0, RoundsWithout);
}
