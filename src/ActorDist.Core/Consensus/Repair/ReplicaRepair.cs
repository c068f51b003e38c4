using ActorDist.Core.Consensus.Accepting;
using ActorDist.Core.Consensus.Reconfiguring;
using static ActorDist.Core.Consensus.Repair.RepairProtocol;

namespace ActorDist.Core.Consensus.Repair;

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
    private const int SilentAfter = 5, MaxScanPause = 30;

    private readonly RepairPages _disk = new(store, options);
    private readonly long _interval = options.CompareEvery.GetValueOrDefault();
    private readonly Dictionary<int, PeerComparison> _peers = [];
    private RepairScan? _scan;
    private long _due = long.MaxValue;
    private long _startedAt;
    private long _nextScanAt = long.MinValue;
    private long _repaired;
    private uint _askedEarly;

    public long NextWake => Math.Min(_due, _scan?.NextWake ?? long.MaxValue);

    /// <summary>May be read on any thread.</summary>
    public RepairStatus Status { get; private set; } = new([], 0, 0);

    private uint ResponsivePeers => PeersWhere(IsResponsive);

    public void ConfigurationChanged()
    {
        _scan?.Abort();
        EndScanIfOver();
        digest.Reset();
        var configuration = port.Configuration;
        var self = configuration.IndexOf(options.Self);
        var isEnabled = options.CompareEvery is not null && !configuration.IsJoint && self >= 0;
        _peers.Clear();
        for (var member = 0; isEnabled && member < configuration.Members.Length; member++)
        {
            if (member != self)
                _peers.Add(member, new PeerComparison(digest));
        }

        _startedAt = port.Now;
        _due = _peers.Count > 0 ? port.Now : long.MaxValue;
        PublishStatus();
    }

    public void Wake(bool isTrusted)
    {
        if (port.Now < NextWake)
            return;
        EndScanIfOver();
        _scan?.Wake(ResponsivePeers);
        if (port.Now < _due)
            return;
        if (!digest.IsBuilt)
            digest.Build(_disk.Read(digest.BuiltThrough));

        if (!digest.IsBuilt)
        {
            _due = port.Now + BuildPause;
        }
        else if (!isTrusted)
        {
            // The disk may still turn out to be an old copy.
            _due = port.Now + options.ResendAfter;
        }
        else
        {
            _due = port.Now + _interval;
            Compare();
        }
    }

    public void Receive(int member, RepairMessage message)
    {
        if (!digest.IsBuilt || !_peers.TryGetValue(member, out var peer))
            return;
        switch (message)
        {
            case AskDigest question:
                var isEqual = question.Root == digest.Root;
                port.Send(1u << member, new Digest(question.Asked, digest.Registers, isEqual ? [] : [.. digest.Buckets]));

                // A peer that has just started is compared at once, so that a healthy cluster is reported as such from the start.
                var returned = (1u << member) & ~ResponsivePeers & ~_askedEarly;
                _askedEarly |= returned;
                RequestDigests(returned);
                break;
            case Digest answer when answer.Asked.Incarnation == options.Incarnation:
                peer.OnDigest(answer, port.Now);
                PublishStatus();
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
        else if (_scan is null && port.Now >= _nextScanAt && PeersWhere(NeedsScan) != 0 && HasQuorum())
            _scan = new RepairScan(port, acceptor, _disk, options, ResponsivePeers);
        _askedEarly = 0;
        RequestDigests(PeersWhere(_ => true));
        PublishStatus();
    }

    private void EndScanIfOver()
    {
        if (_scan is not { IsOver: true } scan)
            return;
        foreach (var (member, peer) in _peers)
        {
            var hasAnsweredEveryPage = (scan.Peers & (1u << member)) != 0;
            if (hasAnsweredEveryPage && !scan.HasGaps)
                peer.OnScanned(scan.StartedAt);
        }

        // Delay the next scan if this one repaired nothing. The peer is then the one that is behind, and will differ until it has caught
        // up.
        _nextScanAt = port.Now;
        if (scan.Repaired == 0)
            _nextScanAt += Math.Min(4 * (port.Now - scan.StartedAt), MaxScanPause * _interval);
        _repaired += scan.Repaired;
        _scan = null;
    }

    private void RequestDigests(uint members) => port.Send(members, new AskDigest(new Stamp(options.Incarnation, port.Now), digest.Root));

    private bool HasQuorum() => port.Configuration.IsMajority(ResponsivePeers | port.Configuration.BitOf(options.Self));

    private bool NeedsScan(PeerComparison peer) => IsResponsive(peer) && peer is { Backlog: > 0, IsCatchingUp: false };

    private bool IsResponsive(PeerComparison peer) => port.Now - peer.AnsweredAt < SilentAfter * _interval;

    private uint PeersWhere(Func<PeerComparison, bool> condition) =>
        _peers.Where(pair => condition(pair.Value)).Aggregate(0u, (members, pair) => members | 1u << pair.Key);

    private void PublishStatus()
    {
        var members = port.Configuration.Members;
        var peers =
            from pair in _peers
            select new RepairStatus.Peer(members[pair.Key].Name, IsResponsive(pair.Value), pair.Value.CompleteAt, pair.Value.Backlog);
        Status = new RepairStatus([.. peers], _startedAt, _repaired + (_scan?.Repaired ?? 0));
    }
}
