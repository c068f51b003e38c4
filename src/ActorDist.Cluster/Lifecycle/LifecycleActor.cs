using ActorDist.Cluster.AkkaBindings;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Membership.Discovery;
using ActorDist.Cluster.Membership.Evidence;
using ActorDist.Cluster.Membership.Joining;
using ActorDist.Cluster.Registers.Rejoining;
using ActorDist.Core;
using ActorDist.Core.Lifecycle;
using ActorDist.Core.Membership;
using ActorDist.Management.Membership;
using Akka.Actor;
using Akka.Cluster;
using Akka.Configuration;
using Akka.Event;
using Akka.Remote;
using static ActorDist.Cluster.Lifecycle.NodeViewReader;
using static ActorDist.Core.Lifecycle.LifecycleInput;

namespace ActorDist.Cluster.Lifecycle;

/// <summary>
/// Runs the <see cref="NodeLifecycle"/>. No other actor joins or stops its own node: a check publishes a <see cref="LifecycleInput"/> on
/// the event stream instead.
/// </summary>
internal sealed class LifecycleActor : ReceiveActor, IWithTimers
{
    /// <summary>The actor's name under /user. Peers address it by this name.</summary>
    public const string Name = Downing.Recipient;

    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(Context.System);
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly PeerSearch? _search;
    private readonly NodeViewReader _reader;
    private readonly NodeLifecycle _lifecycle;
    private readonly IActorRef _saver;

    /// <summary>Ends the node's host. With a <see cref="StartAgainException"/>, the process starts a new one.</summary>
    private readonly Action<Exception> _endNode;

    public LifecycleActor(LifecycleOptions options, PeerSearch? search, NodeViewReader reader, Action<Exception> endNode)
    {
        options = options with
        {
            Self = EvidenceActor.KeyOf(_cluster.SelfUniqueAddress),
            Discovery = search is null ? null : ($"{search.List}", search.Enough, (long)search.Settled.TotalMilliseconds),
            AllowsPlainMembers = _cluster.SelectsByRole(),
            RequiresAllLinks = ReplicaMembership.Get(Context.System).ResolvesPartitions,
        };
        _search = search;
        _reader = reader;
        _endNode = endNode;
        _lifecycle = new NodeLifecycle(options, Environment.TickCount64);
        var seeds = options.Seeds.Select(Parse).ToList();
        _saver = Context.ActorOf(Props.Create(() => new PeerSaver(reader, seeds)).WithDeploy(Deploy.Local), "peer-saver");
        Receive<ShutdownBegan>(shutdown =>
        {
            Handle(shutdown);
            Sender.Tell(Akka.Done.Instance);
        });
        Receive<LifecycleInput>(Handle);
        Receive<Here>(here => Handle(new Reported(new MemberKey(Sender.Path.Address.ToString(), here.Uid), here.Report)));
        Receive<ActorIdentity>(reply => Handle(new Identified(new NodeAddress((string)reply.MessageId), reply.Subject is not null)));
        Receive<string>(Downing.NoticeFor(_cluster.SelfUniqueAddress).Equals, _ => Handle(new Dismissed()));
        Receive<ThisActorSystemQuarantinedEvent>(by => Handle(new Quarantined(AddressOf(by.RemoteAddress), IsOwn: false)));
        Receive<AssociationErrorEvent>(
            RemoteEndpoints.HasReachedQuarantinedPeer, error => Handle(new Quarantined(AddressOf(error.RemoteAddress), IsOwn: true)));
        Receive<AssociationErrorEvent>(error => Handle(new ConnectionFailed(AddressOf(error.RemoteAddress), error.Cause.Message)));
        Receive<ClusterEvent.IMemberEvent>(change => Handle(new MemberChanged(Describe(change.Member))));
        Receive<HurryShutdown>(_ => OnHurryShutdown());
    }

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart()
    {
        _cluster.Subscribe(Self, ClusterEvent.InitialStateAsEvents, typeof(ClusterEvent.IMemberEvent));
        Context.System.EventStream.Subscribe<ThisActorSystemQuarantinedEvent>(Self);
        Context.System.EventStream.Subscribe<AssociationErrorEvent>(Self);
        Self.Tell(new Tick());
    }

    private static Address Parse(NodeAddress address) => Address.Parse(address.Text);

    private static ActorSelection Peer(NodeAddress address) => Context.ActorSelection($"{address.Text}/user/{Name}");

    private void Handle(LifecycleInput input)
    {
        var view = _reader.Read(_cluster);
        var outputs = _lifecycle.Handle(input, view);
        Show(_lifecycle.Status);
        foreach (var output in outputs)
            CarryOut(output);
        if (_lifecycle.WakeAt is { } at)
            Timers.StartSingleTimer(nameof(Tick), new Tick(), TimeSpan.FromMilliseconds(Math.Max(0, at - view.Now)));
    }

    private void Show(LifecycleStatus status)
    {
        var board = LifecycleBoard.Get(Context.System);
        if (!string.Equals(status.Reason, board.Status.Reason, StringComparison.Ordinal))
            _log.Info("{Reason}", status.Reason);
        if (status.Conflict is not null && board.Status.Conflict is null)
            _log.Error("{Conflict}", status.Conflict);
        board.Status = status;
    }

    private void CarryOut(LifecycleOutput output)
    {
        switch (output)
        {
            case LifecycleOutput.Send send:
                Peer(send.To).Tell(new Here(send.Report, _cluster.SelfUniqueAddress.Uid));
                break;
            case LifecycleOutput.Identify identify:
                Peer(identify.Peer).Tell(new Identify(identify.Peer.Text));
                break;
            case LifecycleOutput.Discover:
                _ = _search!.RunAsync(_cluster.SelfAddress)
                    .PipeTo(Self, failure: error => new DiscoveryFailed(error.GetBaseException().Message));
                break;
            case LifecycleOutput.Join join:
                _cluster.JoinSeedNodes(join.Through.Select(Parse));
                break;
            case LifecycleOutput.RepeatJoin repeat:
                RepeatJoin(repeat.Member);
                break;
            case LifecycleOutput.AbandonJoin:
                AkkaJoin.Abandon(_cluster);
                break;
            case LifecycleOutput.Leave:
                _cluster.Leave(_cluster.SelfAddress);
                break;
            case LifecycleOutput.DownSelf down:
                _cluster.Down(_cluster.SelfAddress);
                if (down.AtOnce)
                    Timers.StartPeriodicTimer(nameof(HurryShutdown), new HurryShutdown(), TimeSpan.FromMilliseconds(50));
                break;
            case LifecycleOutput.Restart restart:
                _endNode(new StartAgainException(restart.Reason));
                break;
            case LifecycleOutput.Exit exit:
                _endNode(new ConfigurationException(exit.Reason));
                break;
            case LifecycleOutput.SavePeers save:
                _saver.Tell(save);
                break;
        }
    }

    /// <summary>
    /// Akka's wait for the minority to see the Down status would shorten the safety margin. This polls, because the shutdown reads the
    /// cluster's state, which lags the event.
    /// </summary>
    private void OnHurryShutdown()
    {
        if (_cluster.SelfMember.Status is not MemberStatus.Down)
            return;

        BranchProbe.Reached(RareBranch.ShutdownHurried);
        _ = CoordinatedShutdown.Get(Context.System).Run(CoordinatedShutdown.ClusterDowningReason.Instance);

        // The shutdown waits for the cluster daemon, which stops only after one or more leader steps. Requests fail meanwhile.
        if (TakeoverSettings.From(Context.System.Settings.Config).IsAccelerated && MembershipRegistration.CanAccelerate(NoLogger.Instance))
            Context.ActorSelection(AkkaPaths.ClusterDaemon).Tell(AkkaTicks.LeaderActions);
    }

    private void RepeatJoin(NodeAddress member)
    {
        _log.Info("The node is still joining, so it repeats its request to {Member}", member.Text);
        var daemon = Context.ActorSelection($"{member.Text}{AkkaPaths.ClusterDaemon}");
        if (AkkaInternals.Check("Repeating a join", () => daemon.Tell(AkkaJoin.RequestOf(_cluster), ActorRefs.NoSender)) is { } error)
            _log.Warning("{Error} Until then, restart this node if it stays Joining", error);
    }

    private sealed record HurryShutdown;
}
