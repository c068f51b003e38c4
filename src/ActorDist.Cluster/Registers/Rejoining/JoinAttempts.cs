using ActorDist.Cluster.AkkaBindings;
using Akka.Event;

namespace ActorDist.Cluster.Registers.Rejoining;

/// <summary>Starts this node's join attempts, and gives each time to succeed before it is repeated or abandoned.</summary>
internal sealed class JoinAttempts(Akka.Cluster.Cluster cluster, JoinRepeater repeater, ILoggingAdapter log)
{
    /// <summary>The timeout of an attempt, in milliseconds.</summary>
    public const long Timeout = 5_000;

    private string? _description;
    private long _startedAt;

    /// <summary>Starts an attempt, unless one with the same description is still under way.</summary>
    public void Start(long now, string description, Action join)
    {
        var isSame = string.Equals(description, _description, StringComparison.Ordinal);
        if (isSame && now - _startedAt < Timeout)
            return;

        _description = description;
        _startedAt = now;
        repeater.NoteAttempt(now);
        if (!isSame)
            log.Info("{What}", description);
        join();
    }

    /// <summary>Akka repeats a join by itself, even if the gate has closed since.</summary>
    public void AbandonIfTimedOut(long now)
    {
        if (_description is null || now - _startedAt < Timeout)
            return;

        _description = null;
        log.Info("The attempt to join has timed out. The node abandons it, and waits before the next one");
        AkkaJoin.Abandon(cluster);
    }
}
