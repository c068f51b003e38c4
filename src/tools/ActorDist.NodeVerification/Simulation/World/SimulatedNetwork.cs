using ActorDist.NodeVerification.Simulation.Plans;

namespace ActorDist.NodeVerification.Simulation.World;

/// <summary>Drops, duplicates, delays and reorders messages.</summary>
internal sealed class SimulatedNetwork(Plan plan, SeededRandom random, FaultTally tally)
{
    private readonly Dictionary<(int From, int To), int> _cuts = [];
    private bool _healed;

    /// <summary>Cuts a link in one direction until <see cref="Heal"/>. Cuts are reference-counted.</summary>
    public void Cut(int from, int to) => _cuts[(from, to)] = _cuts.GetValueOrDefault((from, to)) + 1;

    /// <summary>Ends one cut of a direction.</summary>
    public void Heal(int from, int to) => _cuts[(from, to)] = Math.Max(0, _cuts.GetValueOrDefault((from, to)) - 1);

    /// <summary>Whether a link is cut in this direction.</summary>
    public bool IsCut(int from, int to) => _cuts.GetValueOrDefault((from, to)) > 0;

    /// <summary>From now on every message is delivered once.</summary>
    public void HealAll()
    {
        _cuts.Clear();
        _healed = true;
    }

    /// <summary>Fills in the delay of each copy to deliver. Returns the number of copies, which is 0 for a lost message.</summary>
    public int Route(int from, int to, Span<long> delays)
    {
        if (IsCut(from, to))
        {
            tally.Add(ObservedFault.MessagesCut);
            return 0;
        }

        if (!_healed && random.Chance(plan.LossPerMille))
        {
            tally.Add(ObservedFault.MessagesLost);
            return 0;
        }

        delays[0] = Delay();
        if (_healed || !random.Chance(plan.DuplicatePerMille))
            return 1;
        tally.Add(ObservedFault.MessagesDoubled);
        delays[1] = Delay() + random.Below(100);
        return 2;
    }

    private long Delay()
    {
        var delay = 1 + random.Below(plan.LongestDelay);
        if (_healed || !random.Chance(plan.LatePerMille))
            return delay;
        tally.Add(ObservedFault.MessagesLate);
        return delay + random.Between(30, 400);
    }
}
