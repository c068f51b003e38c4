using System.Runtime.InteropServices;

namespace ActorDist.Core.Consensus;

/// <summary>
/// The clients of a busy register that ask again as soon as they are answered. Left alone they fall into groups that wait for each other's rounds; waited for, all
/// share one. Whether there are such clients is learnt by trying: where waiting runs out more often than one time in three, it is left for a while.
/// </summary>
[StructLayout(LayoutKind.Auto)]
internal struct Regulars
{
    /// <summary>Two are too often there by chance, unless the state machine has foretold them.</summary>
    private const int Fewest = 3;

    private const int MostCredit = 8;
    private const int CostOfMiss = 2;
    private const int RoundsWithout = 32;

    private int _credit;
    private int _roundsLeft;

    /// <summary>How many requests make the next round complete, since <see cref="AreAwaited"/> said so.</summary>
    public int Expected { get; private set; }

    /// <summary>A round has ended: whether the next one waits for those that it has answered.</summary>
    /// <param name="sequels">Requests that are likely to follow its answers.</param>
    /// <param name="areForetold">Whether the state machine says so.</param>
    /// <param name="waiting">Requests that wait for the next.</param>
    /// <param name="limit">Most requests of a round.</param>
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

    /// <summary>All came in time.</summary>
    public void Came() => _credit = Math.Min(_credit + 1, MostCredit);

    /// <summary>The wait ran out.</summary>
    public void Missed() => (_credit, _roundsLeft) = _credit >= CostOfMiss ? (_credit - CostOfMiss, 0) : (0, RoundsWithout);
}
