using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using ActorDist.Agent.AkkaBindings;
using ActorDist.Management.Membership;
using ActorDist.Node.Actors;
using Akka.Actor;

namespace ActorDist.Agent.Tapping;

/// <summary>The counts and the followed requests of one actor system. Thread-safe.</summary>
internal sealed class ActorTap
{
    public const int MaxKinds = 1000;
    public const int MaxFlows = 3000;

    private static readonly ConditionalWeakTable<ActorSystem, ActorTap> Taps = [];

    private readonly ExtendedActorSystem _system;
    private readonly ConcurrentDictionary<Type, ActorKind> _kinds = new();
    private readonly ConcurrentDictionary<string, ActorKind> _remoteKinds = new(StringComparer.Ordinal);
    private readonly ActorKind _overflow;
    private readonly Lazy<long> _maxFrameBytes;
    private int _flowCount;

    private ActorTap(ActorSystem system)
    {
        _system = (ExtendedActorSystem)system;
        _overflow = new ActorKind(this, "(other types)", Author.None);
        _maxFrameBytes = new(() => system.Settings.Config.GetByteSize("akka.remote.dot-netty.tcp.maximum-frame-size", def: null) ?? 0);
        Outside = new ActorKind(this, "(outside)", Author.None);
        Timer = new ActorKind(this, "(timer)", Author.None);
        DeadLetters = new ActorKind(this, "(dead letters)", Author.None);
        Traces = new TraceStore(this);
    }

    /// <summary>Code that is no actor, such as an HTTP handler, a task, or an Ask that waits for its reply.</summary>
    public ActorKind Outside { get; }

    public ActorKind Timer { get; }

    public ActorKind DeadLetters { get; }

    public TraceStore Traces { get; }

    /// <summary>Names the nodes. Replace it before the system sends a message to another node.</summary>
    public Func<Address, string> NameOf { get; set; } = MemberNames.FromAddress;

    public string Node => NameOf(_system.Provider.DefaultAddress);

    public long MaxFrameBytes => _maxFrameBytes.Value;

    public IEnumerable<ActorKind> Kinds => [.. _kinds.Values, _overflow, Outside, Timer, DeadLetters];

    /// <summary>Whether some types or flows are missing from the counts.</summary>
    public bool IsFull => _flowCount >= MaxFlows || _kinds.Count >= MaxKinds;

    public static ActorTap Of(ActorSystem system) => Taps.GetValue(system, static each => new ActorTap(each));

    public ActorKind KindOf(Props props)
    {
        var type = TypeNames.TypeOf(props);
        if (_kinds.TryGetValue(type, out var known))
            return known;
        if (_kinds.Count >= MaxKinds)
            return _overflow;

        var label = TypeLabel.Of(type);
        return _kinds.GetOrAdd(type, new ActorKind(this, label.Name, label.IsApplications ? Author.Application : Author.Akka)
        {
            IsRouter = TypeNames.IsRouter(props),
            IsPlumbing = label.IsPlumbing,
            IsReader = RewrittenAkka.IsEndpointReader(type),
        });
    }

    /// <summary>The kind of another node that <see cref="FrameStamp.SenderOf"/> has written as this text.</summary>
    public ActorKind RemoteKind(ReadOnlySpan<char> sender)
    {
        if (_remoteKinds.GetAlternateLookup<ReadOnlySpan<char>>().TryGetValue(sender, out var known))
            return known;

        var text = sender.ToString();
        var kind = FrameStamp.ParseSender(text, this);
        return _remoteKinds.Count < MaxFlows ? _remoteKinds.GetOrAdd(text, kind) : kind;
    }

    public bool TryReserveFlow() => _flowCount < MaxFlows && Interlocked.Increment(ref _flowCount) <= MaxFlows;
}
