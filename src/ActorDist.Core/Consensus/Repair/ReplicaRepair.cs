using static ActorDist.Core.Consensus.RepairProtocol;

namespace ActorDist.Core.Consensus;

/// <summary>
/// Anti-entropy for registers. A replica periodically compares its <see cref="RegisterDigest"/> with each peer's, which reads no disk.
/// If a difference persists, it runs a <see cref="RepairScan"/>. While the replica set changes, <see cref="StateCopy"/> runs instead.
/// </summary>
internal sealed class ReplicaRepair(
    IReplicaPort port, IAcceptorStore store, Acceptor acceptor, RegisterDigest digest, Outgoing outgoing, ReplicaOptions options)
{
    /// <summary>Milliseconds between two pages while the digest is built.</summary>
    private const int BuildPause = 5;

    /// <summary>The peer timeout and the longest pause between scans, both in comparison intervals.</summary>
    private const int SilentAfter = 5, LongestRest = 30;

    private readonly RepairPages _disk = new(store, options);
    private readonly long _interval = options.CompareEvery.GetValueOrDefault();
    private Dictionary<int, PeerComparison> _peers = [];
    private RepairScan? _scan;
    private long _due = long.MaxValue;
    private long _startedAt;
    private long _restUntil = long.MinValue;
    private long _repaired;
    private uint _askedBack;

    public long NextWake => Math.Min(_due, _scan?.NextWake ?? long.MaxValue);

    /// <summary>May be read on any thread.</summary>
    public RepairStatus Status { get; private set; } = new([], 0, 0);

    private uint Answering => PeersWhere(Answers);

    public void ConfigurationChanged()
    {
        _scan?.Abort();
        EndScanIfOver();
        digest.Reset();
        var configuration = port.Configuration;
        var self = configuration.IndexOf(options.Self);
        _peers = options.CompareEvery is null || configuration.IsJoint || self < 0
            ? []
            : Enumerable.Range(0, configuration.Members.Length).Where(member => member != self).ToDictionary(member => member, _ => new PeerComparison(digest));
        (_startedAt, _due) = (port.Now, _peers.Count > 0 ? port.Now : long.MaxValue);
        Publish();
    }

    public void Wake(bool isTrusted)
    {
        if (port.Now < NextWake)
            return;
        EndScanIfOver();
        _scan?.Wake(Answering);
        if (port.Now < _due)
            return;
        if (!digest.IsBuilt)
            digest.Build(_disk.Read(digest.BuiltThrough));
        _due = port.Now + (!digest.IsBuilt ? BuildPause : isTrusted ? _interval : options.ResendAfter);
        if (digest.IsBuilt && isTrusted)
            Compare();
    }

    public void Receive(int member, RepairMessage message)
    {
        if (!digest.IsBuilt || !_peers.TryGetValue(member, out var peer))
            return;
        switch (message)
        {
            case AskDigest question:
                port.Send(1u << member, new Digest(question.Asked, digest.Registers, question.Root == digest.Root ? [] : [.. digest.Buckets]));

                // A peer that has just started is compared at once, so that a healthy cluster is reported as such from the start.
                var returned = 1u << member & ~Answering & ~_askedBack;
                _askedBack |= returned;
                Ask(returned);
                break;
            case Digest answer when answer.Asked.Incarnation == options.Incarnation:
                peer.OnDigest(answer, port.Now);
                Publish();
                break;
            case AskDifference question:
                outgoing.Reply(port.Configuration.Members[member].Id, _disk.Answer(question));
                break;
            case Difference answer when !store.IsFull:
                _scan?.OnDifference(member, answer);
                break;
        }
    }

    /// <inheritdoc cref="RepairScan.OnCollected"/>
    public void OnCollected(RegisterKey key) => _scan?.OnCollected(key);

    private void Compare()
    {
        foreach (var peer in _peers.Values)
            peer.Compare();
        digest.ForgetOldHashes();
        if (store.IsFull)
            _scan?.Abort();
        else if (_scan is null && port.Now >= _restUntil && PeersWhere(NeedsScan) != 0 && HasQuorum())
            _scan = new RepairScan(port, acceptor, _disk, options, Answering);
        _askedBack = 0;
        Ask(PeersWhere(_ => true));
        Publish();
    }

    private void EndScanIfOver()
    {
        if (_scan is not { IsOver: true } scan)
            return;
        foreach (var (_, peer) in _peers.Where(pair => !scan.HasGaps && (scan.Peers >> pair.Key & 1) != 0))
            peer.OnScanned(scan.StartedAt);

        // Delay the next scan if this one repaired nothing. The peer is then the one that is behind, and will differ until it has caught
        // up.
        _restUntil = port.Now + (scan.Repaired > 0 ? 0 : Math.Min(4 * (port.Now - scan.StartedAt), LongestRest * _interval));
        (_repaired, _scan) = (_repaired + scan.Repaired, null);
    }

    private void Ask(uint members) => port.Send(members, new AskDigest(new Stamp(options.Incarnation, port.Now), digest.Root));

    private bool HasQuorum() => port.Configuration.IsMajority(Answering | 1u << port.Configuration.IndexOf(options.Self));

    private bool NeedsScan(PeerComparison peer) => Answers(peer) && peer is { Backlog: > 0, IsCatchingUp: false };

    private bool Answers(PeerComparison peer) => port.Now - peer.AnsweredAt < SilentAfter * _interval;

    private uint PeersWhere(Func<PeerComparison, bool> condition) =>
        _peers.Where(pair => condition(pair.Value)).Aggregate(0u, (members, pair) => members | 1u << pair.Key);

    private void Publish() => Status = new RepairStatus(
        [.. _peers.Select(pair => new RepairStatus.Peer(port.Configuration.Members[pair.Key].Name, Answers(pair.Value), pair.Value.CompleteAt, pair.Value.Backlog))],
        _startedAt,
        _repaired + (_scan?.Repaired ?? 0));
}
