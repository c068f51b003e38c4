using ActorDist.Core.Quorum;
using Akka.Actor;
using static ActorDist.Cluster.Quorum.Actors.QuorumMessages;

namespace ActorDist.Cluster.Quorum.Actors;

/// <summary>
/// One Akka timer for a protocol's earliest deadline. An early <see cref="Wake"/> is harmless, so the timer is never postponed.
/// </summary>
internal sealed class WakeTimer
{
    private static readonly long LongestWait = (long)TimeSpan.FromHours(1).TotalMilliseconds;
    private long _due = long.MaxValue;

    public void Set(ITimerScheduler timers, IActorRef self, long due, Moment now)
    {
        if (due >= _due)
            return;
        _due = due;
        if (due <= now.Elapsed)
            self.Tell(new Wake());
        else
            timers.StartSingleTimer(nameof(Wake), new Wake(), TimeSpan.FromMilliseconds(Math.Min(due - now.Elapsed, LongestWait)));
    }

    public void Fired() => _due = long.MaxValue;
}
