using ActorDist.Core.Consensus;
using static ActorDist.Core.Consensus.RegisterProtocol;

namespace ActorDist.Course.Experiments.Consensus;

/// <summary>
/// A fair but unlucky schedule. It delivers every message but delays accepts, so that the rival's prepare arrives first. It also counts
/// ballots.
/// </summary>
internal sealed class DuelSchedule
{
    /// <summary>The extra delay of an accept in ms. Other messages take 1 ms.</summary>
    public const int AcceptDelay = 15;

    private readonly HashSet<Ballot> _prepared = [];
    private readonly HashSet<Ballot> _proposed = [];

    /// <summary>The number of ballots that sent a prepare.</summary>
    public int Prepared => _prepared.Count;

    /// <summary>The number of ballots that sent an accept.</summary>
    public int Proposed => _proposed.Count;

    /// <summary>Returns a message's extra delay in ms.</summary>
    public long Detour(Envelope envelope)
    {
        switch (envelope.Message)
        {
            case Prepare prepare:
                _prepared.Add(prepare.Ballot);
                return 0;
            case Accept accept:
                _proposed.Add(accept.Ballot);
                return AcceptDelay;
            default:
                return 0;
        }
    }
}
