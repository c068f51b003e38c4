using System.Collections.Concurrent;

namespace ActorDist.Agent.Tapping;

/// <summary>All actors of one type on one node, and the counts of the messages that they got. Thread-safe.</summary>
internal sealed class ActorKind(ActorTap tap, string name, Author author)
{
    private readonly ConcurrentDictionary<(ActorKind From, TypeLabel Message), MessageFlow> _flows = new();
    private long _received;
    private long _restarts;

    public ActorTap Tap => tap;

    public string Name => name;

    public Author Author => author;

    /// <summary>Null unless these actors are on another node.</summary>
    public string? Node { get; init; }

    /// <summary>A router passes a message on within the sender's call, so it counts as one from that sender to the routee.</summary>
    public bool IsRouter { get; init; }

    /// <summary>Whether this is remoting's actor that delivers the messages of another node.</summary>
    public bool IsReader { get; init; }

    /// <summary>Whether these actors belong to remoting, whose messages are not counted.</summary>
    public bool IsPlumbing { get; init; }

    /// <summary>The <see cref="FrameStamp"/> of these actors' messages that are not followed. Null until the first is sent.</summary>
    public byte[]? Stamp { get; set; }

    /// <summary>If this is no actor, only the application's messages count. The lab's own queries would distort the figure.</summary>
    public long Received => Interlocked.Read(ref _received)
        + Flows.Where(flow => author is not Author.None || !MessageFlow.IsAkkas(flow.From, flow.Message, this)).Sum(flow => flow.Count);

    public long Restarts => Interlocked.Read(ref _restarts);

    public IEnumerable<MessageFlow> Flows => _flows.Values;

    public void CountRestart() => Interlocked.Increment(ref _restarts);

    public void Count(ActorKind from, TypeLabel message)
    {
        if (_flows.TryGetValue((from, message), out var flow))
            flow.Increment();
        else if (!IsRouter && tap.TryReserveFlow())
            _flows.GetOrAdd((from, message), new MessageFlow(from, message, this)).Increment();
        else
            Interlocked.Increment(ref _received);
    }
}

/// <summary>The messages of one type from one kind of actor to another.</summary>
internal sealed class MessageFlow(ActorKind from, TypeLabel message, ActorKind to)
{
    private long _count;

    public ActorKind From => from;

    public TypeLabel Message => message;

    public ActorKind To => to;

    public long Count => Interlocked.Read(ref _count);

    /// <summary>Whether neither the message nor an actor at its ends is the application's.</summary>
    public static bool IsAkkas(ActorKind from, TypeLabel message, ActorKind? to) =>
        !message.IsApplications && from.Author is not Author.Application && to?.Author is not Author.Application;

    public void Increment() => Interlocked.Increment(ref _count);
}

/// <summary>Who wrote an actor.</summary>
internal enum Author : byte
{
    Application,

    /// <summary>Akka, one of its libraries, or the lab.</summary>
    Akka,

    /// <summary>It stands for no actor, such as the dead letters.</summary>
    None,
}
