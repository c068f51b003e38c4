using ActorDist.Core.StateMachines;
using static ActorDist.Core.Consensus.RegisterProtocol;

namespace ActorDist.Core.Consensus;

/// <summary>
/// Garbage-collects tombstones without letting deleted values return. First, every replica accepts the tombstone under one ballot. Next,
/// every replica stores a floor above that ballot. Finally, each drops the tombstone if it is unchanged. Late accepts below the floor are
/// rejected, and a recreated register starts above the floor in both ballot and version. This follows CASPaxos, section 3.1, with one floor
/// for all registers instead of an age per proposer.
/// </summary>
/// <remarks>
/// The new floor must exceed every replica's current floor. A client may have read the register as absent at one replica's floor, before it
/// was created from a lower one. If the register could return to that version, it could accept a delayed command that it had already ruled
/// out.
/// </remarks>
internal sealed class TombstoneCollection(IReplicaPort port, Proposer proposer) : IInternalClient
{
    private readonly HashSet<RegisterKey> _confirming = [];
    private readonly List<ChosenBallot> _confirmed = [];
    private HashSet<Tombstone>? _seen;
    private Floor _floor;
    private uint _raised;
    private long? _survey;
    private uint _surveyed;
    private long _epoch;
    private int _asked;
    private CollectionPhase _phase;

    public CollectionStatus Status => new(_phase, _asked, _confirmed.Count);

    /// <summary>When <see cref="Wake"/> is due: the deadline.</summary>
    public long NextWake { get; private set; } = long.MaxValue;

    /// <summary>Starts a collection and abandons any that is in progress.</summary>
    /// <param name="keys">The candidate registers.</param>
    /// <param name="seen">The tombstones that may be removed, or null to allow any.</param>
    /// <param name="deadline">When to give up.</param>
    public void Begin(IReadOnlyList<RegisterKey> keys, HashSet<Tombstone>? seen, long deadline)
    {
        (_seen, _survey, _surveyed) = (seen, null, 0);
        _confirming.Clear();
        _confirmed.Clear();
        _confirming.UnionWith(keys);
        (_asked, _floor, _raised, _epoch) = (_confirming.Count, default, 0, port.Configuration.Epoch);
        if (port.Configuration.IsJoint || _asked == 0 || deadline <= port.Now)
        {
            GiveUp();
            return;
        }

        _phase = CollectionPhase.Confirming;
        NextWake = deadline;
        foreach (var key in _confirming.ToArray())
            port.Submit(new RegisterRequest(key, RequestPurpose.WriteBackToAll, Command: null, deadline, this));
    }

    public void Wake()
    {
        if (port.Now >= NextWake)
            GiveUp();
    }

    /// <summary>Abandons the collection, because confirmations are valid only within one configuration.</summary>
    public void ConfigurationChanged()
    {
        if (_phase is CollectionPhase.Confirming or CollectionPhase.RaisingFloor)
            GiveUp();
    }

    /// <inheritdoc/>
    public void Completed(RegisterRequest request, in Outcome outcome)
    {
        if (_phase != CollectionPhase.Confirming || !_confirming.Remove(request.Key))
            return;
        if (outcome is { Kind: OutcomeKind.Done, State: { } state } && MayGo(request.Key, state))
        {
            _confirmed.Add(new ChosenBallot(request.Key, outcome.Ballot));
            // Keep the version above 0 if the register was ever used, so that a recreated one knows that it may have existed before.
            _floor = Floor.Max(_floor, new Floor(outcome.Ballot.Next(), Math.Max(state.Version, state.IsTombstone ? 1 : 0)));
        }

        if (_confirming.Count > 0)
            return;
        if (_confirmed.Count == 0)
        {
            GiveUp();
            return;
        }

        _survey = proposer.NextRead();
        port.Send(port.Configuration.All, new Read(_confirmed[0].Key, _survey.Value, _confirmed[0].Ballot));
    }

    /// <summary>Whether a sample answers this collection's question for the replicas' floors.</summary>
    public bool Awaits(Sample sample) => _phase == CollectionPhase.Confirming && sample.Round == _survey;

    public void OnSample(int member, Sample sample)
    {
        if (_floor.Version > 0)
            _floor = _floor with { Version = Math.Max(_floor.Version, sample.FloorVersion + 1) };
        _surveyed |= 1u << member;
        if (_surveyed != port.Configuration.All)
            return;
        _floor = _floor with { Ballot = proposer.NextBallot(_floor.Ballot) };
        _phase = CollectionPhase.RaisingFloor;
        port.Send(port.Configuration.All, new RaiseFloor(_floor));
    }

    public void OnFloorRaised(int member, Floor floor)
    {
        if (_phase != CollectionPhase.RaisingFloor || floor != _floor || port.Configuration.Epoch != _epoch)
            return;
        _raised |= 1u << member;
        if (_raised != port.Configuration.All)
            return;
        port.Send(port.Configuration.All, new Drop([.. _confirmed]));
        _phase = CollectionPhase.Done;
        NextWake = long.MaxValue;
    }

    /// <summary>
    /// Whether a register is still the tombstone that was selected for collection. A write-back gives a never-written register the floor's
    /// version, which does not count as a change.
    /// </summary>
    private bool MayGo(RegisterKey key, RegisterState state) => _seen is null
        ? state.IsTombstone
        : Tombstone.OfUnused(key, state) is { } tombstone
            && (_seen.Contains(tombstone) || state.Operations.IsEmpty && _seen.Contains(tombstone with { Version = 0 }));

    private void GiveUp()
    {
        _phase = CollectionPhase.GaveUp;
        _confirming.Clear();
        NextWake = long.MaxValue;
    }
}
