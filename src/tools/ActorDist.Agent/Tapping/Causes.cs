using System.Runtime.CompilerServices;
using Akka.Actor;

namespace ActorDist.Agent.Tapping;

/// <summary>
/// Carries the cause of the running code. .NET passes it across <c>await</c>, and the hooks pass it through whatever holds a message.
/// It is not an <c>Activity</c>, because the application's logs would record that.
/// </summary>
internal static class Causes
{
    private static readonly AsyncLocal<Cause?> Running = new();
    private static readonly ConditionalWeakTable<object, Cause> Held = [];

    /// <summary>Null unless this code runs for a followed request.</summary>
    public static Cause? Current => Running.Value;

    /// <summary>Makes a cause current, and returns the one before.</summary>
    public static Cause? Switch(Cause? cause)
    {
        var before = Running.Value;
        if (!ReferenceEquals(before, cause))
            Running.Value = cause;
        return before;
    }

    /// <summary>The cause in a tag or in the content of an envelope, or null.</summary>
    public static Cause? In(object? holder) => holder is Packed packed ? packed.Cause : holder as Cause;

    public static object? Pack(object? message) => Current is { } cause && message is not null ? new Packed(message, cause) : message;

    public static object? Unpack(object? content) => content is Packed packed ? packed.Message : content;

    /// <summary>Attaches the current cause to a new actor cell or to an entry of a buffer.</summary>
    public static void Hold(object holder)
    {
        if (Current is { } cause)
            Held.AddOrUpdate(holder, cause);
    }

    public static Cause? Release(object holder) => Held.TryGetValue(holder, out var cause) && Held.Remove(holder) ? cause : null;

    /// <summary>Runs each turn of the caller's loop under the cause of its entry.</summary>
    public static IEnumerator<(object, IActorRef)> Replay(IEnumerator<(object, IActorRef)> entries, LinkedList<(object, IActorRef)> list)
    {
        var before = Current;
        try
        {
            for (var node = list.First; entries.MoveNext(); node = node?.Next)
            {
                Switch(node is not null && Held.TryGetValue(node, out var cause) ? cause : null);
                yield return entries.Current;
            }
        }
        finally
        {
            Switch(before);
        }
    }

    private sealed class Packed(object message, Cause cause)
    {
        public object Message => message;

        public Cause Cause => cause;
    }
}
