using System.Collections.Immutable;
using System.Numerics;
using ActorDist.Core.StateMachines;
using static ActorDist.Core.Consensus.RegisterProtocol;

namespace ActorDist.Core.Consensus;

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
    private RegisterRequest? _deciding;
    private string? _failure;
    private long _handedOver;
    private bool _hasJoined;

    public ReconfigurationStatus Status => new(_phase, _target, _copies, _failure);

    /// <summary>When <see cref="Wake"/> is due.</summary>
    public long NextWake { get; private set; } = long.MaxValue;

    private bool IsOver => Status.IsOver;

    public void Begin(IReadOnlyList<Member> target, ulong session)
    {
        (_target, _session, _failure, _deciding, _hasJoined) = ([.. target], session, null, null, false);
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
        if (IsOver || epoch != port.Configuration.Epoch || !_installed.Add((from, epoch)))
            return;
        if (_phase is ReconfigurationPhase.InstallingJoint or ReconfigurationPhase.InstallingStable)
            Continue();
    }

    public void OnCopyReport(int member, CopyProgress progress)
    {
        if (_phase != ReconfigurationPhase.Copying || progress.Epoch != port.Configuration.Epoch)
            return;
        _copies = _copies.SetItem(port.Configuration.Members[member].Id, progress);
        if (AllCopied())
            Continue();
    }

    /// <summary>Records that the other stores have transferred their data to the new set of this joint epoch.</summary>
    public void OnHandedOver(long epoch)
    {
        _handedOver = epoch;
        if (_phase == ReconfigurationPhase.HandingOver)
            Continue();
    }

    /// <inheritdoc/>
    public void Completed(RegisterRequest request, in Outcome outcome)
    {
        if (!ReferenceEquals(request, _deciding))
            return;
        _deciding = null;

        // If no newer configuration was decided, do nothing. The timer retries the step.
        if (outcome.Kind != OutcomeKind.Done
            || ConfigurationStateMachine.DecodeReply(outcome.Reply) is not { } decided
            || decided.Epoch <= port.Configuration.Epoch)
        {
            return;
        }

        port.Learn(decided);
        Continue();
    }

    /// <summary>Runs the next step for the current configuration. Steps are idempotent.</summary>
    private void Continue()
    {
        NextWake = port.Now + options.ResendAfter;
        var configuration = port.Configuration;
        if (configuration.IsJoint)
            Join(configuration);
        else if (Configuration.AreSame(configuration.New, _target))
            Finish(configuration);
        else if (_hasJoined)
            End(ReconfigurationPhase.Failed, $"the change was cancelled: {configuration}");
        else
            Decide(ReconfigurationPhase.DecidingJoint, configuration);
    }

    private void Join(Configuration joint)
    {
        if (!Configuration.AreSame(joint.New, _target) && !Configuration.AreSame(joint.Old, _target))
        {
            End(ReconfigurationPhase.Failed, $"another change is under way: {joint}");
            return;
        }

        _hasJoined = true;
        var installed = Votes(joint);
        if (!joint.IsMajority(installed))
        {
            _phase = ReconfigurationPhase.InstallingJoint;
            port.Send(joint.All & ~installed, new Install(joint));
            return;
        }

        if (Configuration.AreSame(joint.New, _target) && !AllCopied())
        {
            _phase = ReconfigurationPhase.Copying;
            port.Send(joint.All & ~installed, new Install(joint));
            port.Send(joint.MustCopy(), new AskCopy());
            return;
        }

        if (Configuration.AreSame(joint.New, _target) && options.HasOtherStores && _handedOver != joint.Epoch)
        {
            _phase = ReconfigurationPhase.HandingOver;
            return;
        }

        Decide(ReconfigurationPhase.DecidingStable, joint);
    }

    private void Decide(ReconfigurationPhase phase, Configuration from)
    {
        _phase = phase;
        if (_deciding is not null)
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
        _deciding = new RegisterRequest(
            ConfigurationStateMachine.Key, RequestPurpose.Command, command, port.Now + 10 * options.ResendAfter, this);
        port.Submit(_deciding);
    }

    private void Finish(Configuration stable)
    {
        var installed = Votes(stable);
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
        (_phase, _failure) = (phase, failure);
        _installed.Clear();
        NextWake = long.MaxValue;
    }

    private bool AllCopied()
    {
        var configuration = port.Configuration;
        var must = configuration.MustCopy();
        while (must != 0)
        {
            var member = BitOperations.TrailingZeroCount(must);
            must &= must - 1;
            if (!_copies.TryGetValue(configuration.Members[member].Id, out var progress)
                || progress.Epoch != configuration.Epoch
                || !progress.Done)
            {
                return false;
            }
        }

        return true;
    }

    private uint Votes(Configuration configuration)
    {
        var votes = 0u;
        foreach (var (replica, epoch) in _installed)
        {
            if (epoch == configuration.Epoch && configuration.IndexOf(replica) is >= 0 and var index)
                votes |= 1u << index;
        }

        return votes;
    }
}
