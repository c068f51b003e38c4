using ActorDist.Cluster.Commands;
using ActorDist.Management.Commands;
using ActorDist.Management.Membership;
using ActorDist.Management.Overview.Gossip;
using Akka.Actor;
using AkkaCluster = Akka.Cluster.Cluster;

namespace ActorDist.Management.Palettes;

/// <summary>Serves <see cref="ClusterPalette"/>.</summary>
internal sealed class ClusterCommands : CommandHandlerActor
{
    private readonly AkkaCluster _cluster = AkkaCluster.Get(Context.System);

    public ClusterCommands(Action<IActorRef>? diagnose, Action<IActorRef>? finalizeUpgrade, bool isReadOnly)
        : base(ClusterPalette.Definition)
    {
        Process("show", _ => Show());
        Process("status", _ => Status());
        Process("leader", _ => Leader());
        Process("gossip", _ => ShowGossip());
        Change("join", (_, arguments) => Join(arguments.Required("address")));
        Change("leave", (_, arguments) => Leave(Target(arguments), arguments.Has("wait")));
        Change("down", (_, arguments) => Down(Target(arguments), arguments.Has("force")));
        Change("down-unreachable", (_, _) => DownUnreachable());
        Process("tail", _ => Context.ActorOf(ClusterTail.Props(Sender)));
        Process("doctor", _ =>
            (diagnose ?? throw new CommandRefusedException("cluster doctor requires an ActorDist node, or AddClusterDashboard"))(Sender));
        Process("finalize-upgrade", _ =>
            (finalizeUpgrade ?? throw new CommandRefusedException("cluster finalize-upgrade requires a full ActorDist node"))(Sender));

        void Change(string name, Action<Command, CommandArguments> change) => Process(name, !isReadOnly ? change : (_, _) =>
            throw new CommandRefusedException($"pbm is read-only on this member. Set ClusterDashboardOptions.AllowChanges to use {name}"));
    }

    private void Show()
    {
        var state = _cluster.State;
        var rows = MemberRow.Of(state);
        Reply(
            string.Join('\n', rows.Select(r => r.Text).Append($"Count: {rows.Count} nodes")),
            new { Members = rows, rows.Count },
            () => MemberRow.Table(state, state.Members));
    }

    private void Status()
    {
        var (state, member) = (_cluster.State, _cluster.SelfMember);
        var self = MemberRow.Of(member, unreachable: false);
        Reply(self.Text, self, () => MemberRow.Table(state, [member]));
    }

    private void Leader()
    {
        if (_cluster.State.Leader is { } leader)
            ReplyAbout([leader], "", new { Leader = leader.ToString() });
        else
            Sender.Tell(new ErroredCommandResponse("this node knows of no leader: it is in no cluster, or sees no reachable one"));
    }

    private void ShowGossip() =>
        _ = GossipRows.OfAsync(new GossipSurvey(Context.System)).PipeTo(Sender, Self, failure: e => new ErroredCommandResponse(e.Message));

    private void Join(string text)
    {
        Address address;
        try
        {
            address = Address.Parse(text.Contains("://", StringComparison.Ordinal)
                ? text
                : $"{_cluster.SelfAddress.Protocol}://{(text.Contains('@') ? "" : $"{_cluster.SelfAddress.System}@")}{text}");
        }
        catch (UriFormatException)
        {
            throw new CommandRefusedException($"'{text}' is not an address; use {_cluster.SelfAddress.Protocol}://{_cluster.SelfAddress.System}@host:port or host:port");
        }

        if (!address.HasGlobalScope || !string.Equals(address.System, _cluster.SelfAddress.System, StringComparison.Ordinal))
            throw new CommandRefusedException($"'{text}' is not an address of system '{_cluster.SelfAddress.System}' with host and port");
        if (!string.Equals(address.Protocol, _cluster.SelfAddress.Protocol, StringComparison.Ordinal))
        {
            throw new CommandRefusedException(
                $"this node speaks {_cluster.SelfAddress.Protocol}, not {address.Protocol}: all nodes of a cluster have TLS between them, or none has");
        }

        if (_cluster.State.Members.Count > 0)
        {
            throw new CommandRefusedException(
                $"this node is in a cluster of {_cluster.State.Members.Count} already; it must leave and be restarted to join another");
        }

        _cluster.Join(address);
        Reply($"joining {address}", new { Joining = address.ToString() });
    }

    private void Leave(Address address, bool wait)
    {
        if (wait)
        {
            Context.ActorOf(MemberRemovalWatch.Props(Sender, address));
            return;
        }

        ReplyAbout([address], "leaving ", new { Leaving = address.ToString() });
        _cluster.Leave(address);
    }

    private void Down(Address address, bool insists)
    {
        if (Downing.Refusal(_cluster.State, address, insists) is { } refusal)
            throw new CommandRefusedException($"{refusal} (--force)");
        Downing.Down(_cluster, address);
        ReplyAbout([address], "downing ", new { Downing = new[] { address.ToString() } });
    }

    private void DownUnreachable()
    {
        var unreachable = _cluster.State.Unreachable.Select(m => m.Address).Order(Akka.Cluster.Member.AddressOrdering).ToArray();
        foreach (var address in unreachable)
            _cluster.Down(address);
        var data = new { Downing = unreachable.Select(a => a.ToString()) };
        if (unreachable.Length == 0)
            Reply("no member is unreachable", data);
        else
            ReplyAbout(unreachable, "downing ", data);
    }

    private void ReplyAbout(Address[] members, string prefix, object data)
    {
        var state = _cluster.State;
        Reply(
            string.Join('\n', members.Select(address => $"{prefix}{address}")),
            data,
            () => string.Join('\n', members.Select(address => prefix + MemberNames.Of(state, address))));
    }

    private Address Target(CommandArguments arguments)
    {
        var state = _cluster.State;
        if (state.Members.IsEmpty)
            throw new CommandRefusedException("this node is in no cluster now, and will join one when it can. To end it, stop its process");
        return arguments.ArgumentValue("address") is { } text ? MemberRow.Find(state, text) : _cluster.SelfAddress;
    }
}
