using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Bootstrap;
using ActorDist.Core.Lifecycle;
using static ActorDist.Core.Lifecycle.LifecycleInput;

namespace ActorDist.Core.Tests.Lifecycle;

/// <summary>
/// The lifecycles of three replicas with data, around a small model of Akka with the production profile's times. A message takes one step.
/// Gossip and the removal of a member that has ended take no time.
/// </summary>
internal sealed class LifecycleWorld
{
    private const long Step = 100;
    private const long DetectedAfter = 4_000;
    private const long LostAfter = 9_000;
    private const long UpAfter = 2_000;

    private readonly Dictionary<(int, int), long> _cutSince = [];
    private readonly Configuration _replicas;
    private List<(ModelNode To, long Uid, LifecycleInput Input)> _inFlight = [];

    public LifecycleWorld()
    {
        _replicas = Configuration.Stable(1, [.. Nodes.Select(node => node.Replica)]);
        Nodes.ForEach(Start);
    }

    public List<ModelNode> Nodes { get; } = [new(1), new(2), new(3)];

    public long Now { get; private set; }

    /// <summary>Receives every change of state, and every output other than a message.</summary>
    public Action<string>? Trace { get; set; }

    /// <summary>The first step that a correct lifecycle would not have taken.</summary>
    public string? Violation { get; private set; }

    public bool IsWhole => Nodes.TrueForAll(node => node.Cluster?.Count == 3 && node.Lifecycle?.Status.State is LifecycleState.Member);

    public void Start(ModelNode node)
    {
        Kill(node);
        node.Uid++;
        var seeds = Nodes.ConvertAll(each => each.Address);
        var options = new LifecycleOptions(seeds) { Self = node.Key, HasData = true, RequiresAllLinks = true };
        node.Lifecycle = new NodeLifecycle(options, Now);
    }

    public static void Kill(ModelNode node)
    {
        node.Cluster?.Remove(node);
        node.Cluster = null;
        node.Lifecycle = null;
        node.Status = AkkaStatus.Removed;
        node.LosingSince = null;
        node.JoinsThrough = [];
    }

    public void Cut(ModelNode one, ModelNode other) => _cutSince.TryAdd(Link(one, other), Now);

    public void Heal(ModelNode one, ModelNode other) => _cutSince.Remove(Link(one, other));

    public void Heal() => _cutSince.Clear();

    public bool IsCut(ModelNode one, ModelNode other) => _cutSince.ContainsKey(Link(one, other));

    /// <summary>Akka stops a node that it has downed.</summary>
    public void Down(ModelNode node)
    {
        var lifecycle = node.Lifecycle;
        SetStatus(node, AkkaStatus.Down);
        Handle(node, new ShutdownBegan(IsDowning: true));
        if (node.Lifecycle != lifecycle)
            return;

        Trace?.Invoke($"{node.Name} exits");
        Kill(node);
    }

    public void Wait(long milliseconds)
    {
        for (var end = Now + milliseconds; Now < end;)
        {
            Now += Step;
            var arriving = _inFlight;
            _inFlight = [];
            foreach (var message in arriving.Where(message => message.To.Uid == message.Uid))
                Handle(message.To, message.Input);
            foreach (var node in Nodes)
            {
                RunAkka(node);
                if (node.Lifecycle?.WakeAt <= Now)
                    Handle(node, new Tick());
            }
        }
    }

    public void Handle(ModelNode node, LifecycleInput input)
    {
        if (node.Lifecycle is not { } lifecycle)
            return;

        var before = Trace is null ? null : lifecycle.Status;
        var outputs = lifecycle.Handle(input, ViewOf(node));
        if (before is not null && lifecycle.Status.State != before.State)
            Trace!($"{node.Name} is {lifecycle.Status.Name}: {lifecycle.Status.Reason.Split(" Contacting")[0].Split("its cluster. ")[^1]}");
        foreach (var output in outputs)
            CarryOut(node, output);
    }

    private static (int, int) Link(ModelNode one, ModelNode other) =>
        (Math.Min(one.Number, other.Number), Math.Max(one.Number, other.Number));

    private ModelNode At(NodeAddress address) => Nodes.Single(node => node.Address == address);

    private bool IsCutFor(long time, ModelNode one, ModelNode other) =>
        _cutSince.TryGetValue(Link(one, other), out var at) && Now - at >= time;

    private NodeView ViewOf(ModelNode node)
    {
        var members = node.Cluster ?? [];
        var seen = members.ConvertAll(member => new SeenMember(member.Key, member.Status, IsHeard: !IsCutFor(DetectedAfter, node, member)));
        return new NodeView(Now, new Standing(node.Replica, "cluster", _replicas), node.Status, seen)
        {
            Announced = members.Where(member => member != node).ToDictionary(member => member.Replica.Id, member => member.Address),
            SavedPeers = [.. Nodes.Where(peer => peer != node).Select(peer => peer.Address)],
            HearsMajority = seen.Count(member => member.IsHeard) >= 2,
        };
    }

    private void CarryOut(ModelNode node, LifecycleOutput output)
    {
        switch (output)
        {
            case LifecycleOutput.Send send when !IsCut(node, At(send.To)):
                _inFlight.Add((At(send.To), At(send.To).Uid, new Reported(node.Key, send.Report)));
                break;
            case LifecycleOutput.AbandonJoin:
                node.JoinsThrough = [];
                break;
            case LifecycleOutput.Join { Through: [var only] } when only == node.Address:
                Trace?.Invoke($"{node.Name} forms a cluster");
                if (Nodes.Exists(other => other.Cluster?.Count >= 2))
                    Violation ??= $"{node.Name} formed a cluster beside one with a majority";
                Admit(node, []);
                break;
            case LifecycleOutput.Join join:
                node.JoinsThrough = join.Through;
                break;
            case LifecycleOutput.DownSelf:
                Down(node);
                break;
            case LifecycleOutput.Restart:
                Trace?.Invoke($"{node.Name} starts a new actor system");
                Start(node);
                break;
            case LifecycleOutput.Exit exit:
                Violation ??= $"{node.Name} exited: {exit.Reason}";
                break;
        }
    }

    private void RunAkka(ModelNode node)
    {
        if (node.Cluster is not { } members)
        {
            if (node.JoinsThrough.Select(At).FirstOrDefault(member => member.Cluster is not null && !IsCut(node, member)) is { } through)
                Admit(node, through.Cluster!);
            return;
        }

        if (node.Status is AkkaStatus.Joining && Now - node.StatusSince >= UpAfter && !members.Exists(member => IsCut(node, member)))
            SetStatus(node, AkkaStatus.Up);
        node.LosingSince = IsLosing(node, members) ? node.LosingSince ?? Now : null;
        if (Now - node.LosingSince >= LostAfter)
            Handle(node, new LostMajority("This node is in no fully connected majority."));
    }

    /// <summary>The survivors are the oldest pair of members with a working link. A lone member loses once it has had company.</summary>
    private bool IsLosing(ModelNode node, List<ModelNode> members)
    {
        var pairs = from one in members from other in members where one != other && !IsCut(one, other) select (ModelNode[])[one, other];
        if (pairs.FirstOrDefault() is not { } survivors)
            return members.Count > 1 || Nodes.Count(each => each.Lifecycle is not null && !IsCut(node, each)) < 2;
        return Array.Exists(survivors, survivor => IsCut(node, survivor));
    }

    private void Admit(ModelNode node, List<ModelNode> members)
    {
        // An attempt that began before the cut may run for 5 s more.
        var isServing = members is [var one, var other] && !IsCut(one, other);
        if (isServing && members.Find(member => IsCutFor(8_000, node, member) && Now - member.StatusSince > 8_000) is { } unreached)
            Violation ??= $"{node.Name} joined although it cannot reach {unreached.Name}";
        members.Add(node);
        node.Cluster = members;
        node.JoinsThrough = [];
        SetStatus(node, AkkaStatus.Joining);
    }

    private void SetStatus(ModelNode node, AkkaStatus status)
    {
        node.Status = status;
        node.StatusSince = Now;
        Handle(node, new MemberChanged(new SeenMember(node.Key, status)));
    }
}
