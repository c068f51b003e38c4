using Akka.Actor;

namespace ActorDist.Management.Problems;

/// <summary>The numbers that the search for problems comes across. Their labels are types, because paths contain entity IDs.</summary>
internal sealed class ActorStatistics
{
    private readonly Dictionary<string, long> _longestInPass = new(StringComparer.Ordinal);

    /// <summary>By the type of the exception.</summary>
    public BoundedTally Restarts { get; } = new();

    /// <summary>By the type of the message.</summary>
    public BoundedTally DeadLetters { get; } = new();

    /// <summary>By the type of the actor, in the last complete pass over all actors.</summary>
    public BoundedTally LongestMailboxes { get; } = new();

    public void Visit(ActorRefWithCell actor)
    {
        if (actor.Underlying is not { HasMessages: true, NumberOfMessages: > 0 and var length, Props.Type.Name: var type })
            return;
        _longestInPass[type] = Math.Max(length, _longestInPass.GetValueOrDefault(type));
    }

    public void EndPass()
    {
        LongestMailboxes.Replace(_longestInPass.OrderByDescending(longest => longest.Value), Math.Max);
        _longestInPass.Clear();
    }
}
