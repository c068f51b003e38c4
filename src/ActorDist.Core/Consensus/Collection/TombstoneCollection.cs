using ActorDist.Core.Consensus.Accepting;
using ActorDist.Core.Consensus.Proposing;
using ActorDist.Core.StateMachines;
using static ActorDist.Core.Consensus.RegisterProtocol;

namespace ActorDist.Core.Consensus.Collection;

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
    private HashSet<Tombstone>? _selected;
    private Floor _floor;
    private uint _raisedFloor;
    private long? _floorReadId;
    private uint _reportedFloor;
    private long _epoch;
    private int _candidates;
    private CollectionPhase _phase;

    public CollectionStatus Status => new(_phase, _candidates, _confirmed.Count);

    /// <summary>When <see cref="Wake"/> is due: the deadline.</summary>
    public long NextWake { get; private set; } = long.MaxValue;

    /// <summary>Starts a collection and abandons any that is in progress.</summary>
    /// <param name="keys">The candidate registers.</param>
    /// <param name="selected">The tombstones that may be removed, or null to allow any.</param>
    /// <param name="deadline">When to give up.</param>
    public void Begin(IReadOnlyList<RegisterKey> keys, HashSet<Tombstone>? selected, long deadline)
    {
        _selected = selected;
        _floorReadId = null;
        _reportedFloor = 0;
        _confirming.Clear();
        _confirmed.Clear();
        _confirming.UnionWith(keys);
        _candidates = _confirming.Count;
        _floor = default;
        _raisedFloor = 0;
        _epoch = port.Configuration.Epoch;
        if (port.Configuration.IsJoint || _candidates == 0 || deadline <= port.Now)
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
        if (outcome is { Kind: OutcomeKind.Done, State: { } state } && IsCollectable(request.Key, state))
        {
            _confirmed.Add(new ChosenBallot(request.Key, outcome.Ballot));

            // Keep the version above 0 if the register was ever used, so that a recreated one knows that it may have existed before.
            var version = Math.Max(state.Version, state.IsTombstone ? 1 : 0);
            _floor = Floor.Max(_floor, new Floor(outcome.Ballot.Next(), version));
        }

        if (_confirming.Count > 0)
            return;
        if (_confirmed.Count == 0)
        {
            GiveUp();
            return;
        }

        // Every reply to a read includes the replica's floor, so any key will do.
        _floorReadId = proposer.NextReadId();
        port.Send(port.Configuration.All, new Read(_confirmed[0].Key, _floorReadId.Value, _confirmed[0].Ballot));
    }

    /// <summary>Whether a sample answers this collection's question for the replicas' floors.</summary>
    public bool Awaits(Sample sample) => _phase == CollectionPhase.Confirming && sample.Round == _floorReadId;

    public void OnSample(int member, Sample sample)
    {
        if (_floor.Version > 0)
            _floor = _floor with { Version = Math.Max(_floor.Version, sample.FloorVersion + 1) };
        _reportedFloor |= 1u << member;
        if (_reportedFloor != port.Configuration.All)
            return;
        _floor = _floor with { Ballot = proposer.NextBallot(_floor.Ballot) };
        _phase = CollectionPhase.RaisingFloor;
        port.Send(port.Configuration.All, new RaiseFloor(_floor));
    }

    public void OnFloorRaised(int member, Floor floor)
    {
        if (_phase != CollectionPhase.RaisingFloor || floor != _floor || port.Configuration.Epoch != _epoch)
            return;
        _raisedFloor |= 1u << member;

        // A replica that dropped the tombstone without the floor would take a late accept of the deleted value.
        if (_raisedFloor != port.Configuration.All)
            return;
        port.Send(port.Configuration.All, new Drop([.. _confirmed]));
        _phase = CollectionPhase.Done;
        NextWake = long.MaxValue;
    }

    /// <summary>
    /// Whether a register is still the tombstone that was selected for collection. A write-back gives a never-written register the floor's
    /// version, which does not count as a change.
    /// </summary>
    private bool IsCollectable(RegisterKey key, RegisterState state)
    {
        if (_selected is null)
            return state.IsTombstone;
        if (Tombstone.OfUnused(key, state) is not { } tombstone)
            return false;
        if (_selected.Contains(tombstone))
            return true;
        return state.Operations.IsEmpty && _selected.Contains(tombstone with { Version = 0 });
    }

    private void GiveUp()
    {
        _phase = CollectionPhase.GaveUp;
        _confirming.Clear();
        NextWake = long.MaxValue;
    }
}
