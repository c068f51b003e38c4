using System.Collections.Concurrent;
using Akka.Actor;

namespace ActorDist.Autoscale.Convergence.Running;

/// <summary>The typed client of the convergers, for whoever decides something about a group.</summary>
public interface IConvergence
{
    /// <summary>
    /// Has a group's owner look at it now. To be called once a decision is durable, or may be; where the message is lost, the sweep finds the group.
    /// </summary>
    /// <param name="group">The group, <c>TENANT/GROUP</c>.</param>
    void Wake(string group);
}

/// <summary>
/// Tells the shard region, and has this node's sweep look after the group. The first wake is sent at once. Those that follow it closely are
/// merged into one message per gap, and the gap doubles while they keep coming.
/// </summary>
internal sealed class ConvergenceClient(IActorRef region, FollowUps followUps, TimeProvider time) : IConvergence
{
    private const int FirstGapMs = 25;
    private const int LongestGapMs = 400;

    /// <summary>The groups that are within a gap, and whether another wake has arrived during it.</summary>
    private readonly ConcurrentDictionary<string, bool> _pending = new(StringComparer.Ordinal);

    /// <inheritdoc/>
    public void Wake(string group)
    {
        if (!_pending.AddOrUpdate(group, addValue: false, static (_, _) => true))
            _ = SendAsync(group);
    }

    private async Task SendAsync(string group)
    {
        var gapMs = FirstGapMs;
        do
        {
            _pending[group] = false;
            followUps.Add(group);
            region.Tell(new ConvergenceProtocol.Wake(group), ActorRefs.NoSender);
            await Task.Delay(TimeSpan.FromMilliseconds(gapMs), time, CancellationToken.None).ConfigureAwait(false);
            gapMs = Math.Min(2 * gapMs, LongestGapMs);
        }
        while (!_pending.TryRemove(KeyValuePair.Create(group, false)));
    }
}

/// <summary>For nodes that have no cloud: groups are kept, and nobody converges them.</summary>
internal sealed class NoConvergence : IConvergence
{
    /// <inheritdoc/>
    public void Wake(string group)
    {
    }
}
