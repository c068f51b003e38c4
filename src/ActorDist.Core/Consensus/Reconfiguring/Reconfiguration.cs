using System.Collections.Immutable;
using ActorDist.Core.StateMachines;
using static ActorDist.Core.Consensus.RegisterProtocol;

namespace ActorDist.Core.Consensus.Reconfiguring;

/// <summary>
/// Drives a change of the replica set. It decides the joint configuration, installs it on majorities of both sets, and waits for the
/// register copy and the other stores' handover. It then decides the stable configuration and installs it on a majority of the new set.
/// Every step is idempotent, so another replica can resume after a crash.
/// </summary>
internal sealed class Reconfiguration(IReplicaPort port, ReplicaOptions options) : IInternalClient
{
    private readonly HashSet<(ReplicaId Replica, long Epoch)> _installed = [];
    private ImmutableArray<Member> _target = [];
    private ImmutableDictionary<ReplicaId, CopyProgress> _copies = ImmutableDictionary<ReplicaId, CopyProgress>.Empty;
    private ReconfigurationPhase _phase;
    private ulong _session;
    private RegisterRequest? _pendingDecision;
    private string? _failure;
    private long _handedOverEpoch;
    private bool _hasSeenJoint;

    public ReconfigurationStatus Status => new(_phase, _target, _copies, _failure);

    /// <summary>When <see cref="Wake"/> is due.</summary>
    public long NextWake { get; private set; } = long.MaxValue;

    private bool IsOver => Status.IsOver;

    public void Begin(IReadOnlyList<Member> target, ulong session)
    {
        _target = [.. target];
        _session = session;
        _failure = null;
        _pendingDecision = null;
        _hasSeenJoint = false;
        _copies = _copies.Clear();
        Continue();
    }

    public void Wake()
    {
        if (port.Now >= NextWake)
            Continue();
    }

    public void OnInstalled(ReplicaId from, long epoch)
    {
        if (IsOver || epoch != port.Configuration.Epoch)
            return;
        var isNew = _installed.Add((from, epoch));
        if (isNew && _phase is ReconfigurationPhase.InstallingJoint or ReconfigurationPhase.InstallingStable)
            Continue();
    }

    public void OnCopyReport(int member, CopyProgress progress)
    {
        if (_phase != ReconfigurationPhase.Copying || progress.Epoch != port.Configuration.Epoch)
            return;
        _copies = _copies.SetItem(port.Configuration.Members[member].Id, progress);
        if (HaveAllCopied())
            Continue();
    }

    /// <summary>Records that the other stores have transferred their data to the new set of this joint epoch.</summary>
    public void OnHandedOver(long epoch)
    {
        _handedOverEpoch = epoch;
        if (_phase == ReconfigurationPhase.HandingOver)
            Continue();
    }

    /// <inheritdoc/>
    public void Completed(RegisterRequest request, in Outcome outcome)
    {
        if (!ReferenceEquals(request, _pendingDecision))
            return;
        _pendingDecision = null;

        // If no newer configuration was decided, do nothing. The timer retries the step.
        if (outcome.Kind != OutcomeKind.Done)
            return;
        var decided = ConfigurationStateMachine.DecodeReply(outcome.Reply);
        if (decided is null || decided.Epoch <= port.Configuration.Epoch)
            return;

        port.Learn(decided);
        Continue();
    }

    /// <summary>Runs the next step for the current configuration. Steps are idempotent.</summary>
    private void Continue()
    {
        NextWake = port.Now + options.ResendAfter;
        var configuration = port.Configuration;
        if (configuration.IsJoint)
            ContinueJoint(configuration);
        else if (Configuration.AreSame(configuration.New, _target))
            InstallStable(configuration);
        else if (_hasSeenJoint)
            End(ReconfigurationPhase.Failed, $"the change was cancelled: {configuration}");
        else
            Decide(ReconfigurationPhase.DecidingJoint, configuration);
    }

    private void ContinueJoint(Configuration joint)
    {
        var goesToNewSet = Configuration.AreSame(joint.New, _target);
        var returnsToOldSet = Configuration.AreSame(joint.Old, _target);
        if (!goesToNewSet && !returnsToOldSet)
        {
            End(ReconfigurationPhase.Failed, $"another change is under way: {joint}");
            return;
        }

        _hasSeenJoint = true;

        // Until a majority of the old set has the joint epoch, that set alone could still choose states that the copy would miss.
        var installed = InstalledOn(joint);
        if (!joint.IsMajority(installed))
        {
            _phase = ReconfigurationPhase.InstallingJoint;
            port.Send(joint.All & ~installed, new Install(joint));
            return;
        }

        // Without the copy, a majority of the new set might know nothing of a register. An abort needs no copy.
        if (goesToNewSet && !HaveAllCopied())
        {
            _phase = ReconfigurationPhase.Copying;
            port.Send(joint.All & ~installed, new Install(joint));
            port.Send(joint.MustCopy(), new AskCopy());
            return;
        }

        if (goesToNewSet && options.HasOtherStores && _handedOverEpoch != joint.Epoch)
        {
            _phase = ReconfigurationPhase.HandingOver;
            return;
        }

        Decide(ReconfigurationPhase.DecidingStable, joint);
    }

    private void Decide(ReconfigurationPhase phase, Configuration from)
    {
        _phase = phase;
        if (_pendingDecision is not null)
            return;
        Configuration to;
        try
        {
            to = from.IsJoint
                ? Configuration.Stable(from.Epoch + 1, _target)
                : Configuration.Joint(from.Epoch + 1, from.New, _target);
        }
        catch (ArgumentException e)
        {
            End(ReconfigurationPhase.Failed, e.Message);
            return;
        }

        var command = new Command(new OpId(_session, (ulong)to.Epoch), ConfigurationStateMachine.Advance(from, to)) { Settled = 1 };
        _pendingDecision = new RegisterRequest(
            ConfigurationStateMachine.Key, RequestPurpose.Command, command, port.Now + 10 * options.ResendAfter, this);
        port.Submit(_pendingDecision);
    }

    private void InstallStable(Configuration stable)
    {
        var installed = InstalledOn(stable);
        if (stable.IsMajority(installed))
        {
            // A majority is enough. The other replicas learn the configuration when their next message is rejected for its old epoch.
            End(ReconfigurationPhase.Done, failure: null);
            return;
        }

        _phase = ReconfigurationPhase.InstallingStable;
        port.Send(stable.All & ~installed, new Install(stable));
    }

    private void End(ReconfigurationPhase phase, string? failure)
    {
        _phase = phase;
        _failure = failure;
        _installed.Clear();
        NextWake = long.MaxValue;
    }

    private bool HaveAllCopied()
    {
        var configuration = port.Configuration;
        var mustCopy = configuration.MustCopy();
        for (var member = 0; member < configuration.Members.Length; member++)
        {
            if ((mustCopy & (1u << member)) == 0)
                continue;
            if (!_copies.TryGetValue(configuration.Members[member].Id, out var progress))
                return false;

            // A copy from an earlier change lacks the writes since then.
            if (progress.Epoch != configuration.Epoch || !progress.Done)
                return false;
        }

        return true;
    }

    private uint InstalledOn(Configuration configuration)
    {
        var votes = 0u;
        foreach (var (replica, epoch) in _installed)
        {
            if (epoch == configuration.Epoch)
                votes |= configuration.BitOf(replica);
        }

        return votes;
    }
}
