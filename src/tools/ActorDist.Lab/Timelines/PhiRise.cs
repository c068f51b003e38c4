using ActorDist.Harness.Processes;
using ActorDist.Management.Timelines;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Timelines;

/// <summary>Samples one peer's failure detector until the phi of a paused node reaches the threshold.</summary>
internal static class PhiRise
{
    private const int BarWidth = 16;
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    /// <summary>
    /// The sampling interval. It is short, because after the acceptable heartbeat pause phi reaches the threshold in about half a second.
    /// </summary>
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(50);

    public static async Task FollowAsync(ClusterHome home, NodeProcess silent, Action<TimelineStep> show, CancellationToken cancellation)
    {
        var (observers, shownPhi, shownMs) = (new Queue<NodeProcess>(home.Running), 0.0, double.NegativeInfinity);
        await Polling.UntilAsync(
            async token => silent.State != NodeState.Paused || observers.Count == 0 || await SampleAsync(observers.Peek(), token),
            Timeout,
            Interval,
            cancellation);

        async Task<bool> SampleAsync(NodeProcess observer, CancellationToken token)
        {
            var view = await Witness.PhiAsync(observer, token);
            var reading = view?.Members.FirstOrDefault(member => member.Address.EndsWith(silent.Spec.Address, StringComparison.Ordinal));
            if (view is null || reading is not { Phi: { } phi, SinceLastHeartbeatMs: { } ms })
            {
                // Try the next observer. In a large cluster, a node monitors only its neighbours.
                observers.Dequeue();
                return false;
            }

            if (phi >= Math.Min(shownPhi + 1, view.Threshold) || ms >= shownMs + 1000)
            {
                (shownPhi, shownMs) = (phi, ms);
                var bar = new string('#', (int)(BarWidth * Math.Min(1, phi / view.Threshold))).PadRight(BarWidth);
                var text = $"[{bar}] {(phi > 99 ? ">99" : $"{phi:0.0}"),4} of {view.Threshold:0.#}: "
                    + $"{observer.Name} has had no heartbeat from {silent.Name} for {ms / 1000:0.0} s";
                show(new TimelineStep(DateTimeOffset.UtcNow, "phi", silent.Name, observer.Name, text, []));
            }

            return phi >= view.Threshold;
        }
    }
}
