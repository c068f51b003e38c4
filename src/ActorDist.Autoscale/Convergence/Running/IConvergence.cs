using System.Collections.Concurrent;
using Akka.Actor;

namespace ActorDist.Autoscale.Convergence.Running;

/// <summary>Notifies a group's owner that the group has changed.</summary>
internal interface IConvergence
{
    /// <summary>
    /// Asks a group's owner to run a round. Call this after a write that succeeded or has an unknown outcome. If the message is lost, the
    /// periodic sweep wakes the owner.
    /// </summary>
    /// <param name="group">The group, <c>TENANT/GROUP</c>.</param>
    void Wake(string group);
}

/// <summary>
/// Sends wakes to the shard region and queues the group for this node's sweep. The first wake is sent immediately. Further wakes are
/// coalesced into one per interval, and the interval doubles while they keep arriving.
/// </summary>
internal sealed class ConvergenceClient(IActorRef region, FollowUps followUps, TimeProvider time) : IConvergence
{
    private const int FirstGapMs = 25;
    private const int LongestGapMs = 400;

    /// <summary>The groups whose wakes are being coalesced. The value is true if a wake is waiting to be sent.</summary>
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

/// <summary>A no-op for nodes without a cloud, which store groups but never converge them.</summary>
internal sealed class NoConvergence : IConvergence
{
    /// <inheritdoc/>
    public void Wake(string group)
    {
    }
}
