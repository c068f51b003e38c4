using System.Runtime.InteropServices;

namespace ActorDist.Core.Consensus;

/// <summary>
/// Adaptive timeouts per replica, estimated like TCP's (Jacobson, "Congestion Avoidance and Control", 1988). If a node gave up on a slow
/// replica too early, both would propose and preempt each other.
/// </summary>
/// <param name="least">The minimum timeout in milliseconds.</param>
/// <param name="most">The maximum timeout in milliseconds.</param>
internal sealed class AnswerTimes(long least, long most)
{
    private readonly Dictionary<ReplicaId, (double Smoothed, double Deviation)> _times = [];

    /// <summary>Records a replica's response time in milliseconds.</summary>
    public void Answered(ReplicaId replica, long after)
    {
        ref var time = ref CollectionsMarshal.GetValueRefOrAddDefault(_times, replica, out var isKnown);
        if (!isKnown)
        {
            time = (Smoothed: after, Deviation: after / 2.0);
            return;
        }

        var error = after - time.Smoothed;
        time.Smoothed += error / 8;
        time.Deviation += (Math.Abs(error) - time.Deviation) / 4;
    }

    /// <summary>The timeout for a replica, in milliseconds.</summary>
    public long PatienceWith(ReplicaId replica) => Math.Clamp(EstimateFor(replica), least, most);

    /// <summary>The milliseconds within which a replica usually answers, without the limits. 0 before its first answer.</summary>
    public long EstimateFor(ReplicaId replica) =>
        _times.TryGetValue(replica, out var time) ? (long)(time.Smoothed + (4 * time.Deviation)) : 0;
}
