using static ActorDist.Core.Consensus.RegisterProtocol;

namespace ActorDist.Core.Consensus.Accepting;

/// <summary>
/// Notifies other replicas of chosen ballots to keep their stale reads fresh. Notices are delayed and batched, because the next accept of a
/// busy register carries the same information.
/// </summary>
internal sealed class ChosenNotices(IReplicaPort port, ReplicaOptions options)
{
    private const int Limit = 64;
    private List<ChosenBallot> _waiting = [];

    /// <summary>When <see cref="Send"/> is due.</summary>
    public long Due { get; private set; } = long.MaxValue;

    public void Add(RegisterKey key, Ballot ballot)
    {
        if (_waiting.Count == 0)
            Due = port.Now + options.NoticeAfter;
        _waiting.Add(new ChosenBallot(key, ballot));
        if (_waiting.Count >= Limit)
            Send();
    }

    public void Send()
    {
        var configuration = port.Configuration;
        var others = configuration.All & ~configuration.BitOf(options.Self);
        port.Send(others, new ChosenNotice(_waiting));
        _waiting = [];
        Due = long.MaxValue;
    }
}
