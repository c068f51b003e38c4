using ActorDist.NodeVerification.Simulation;

namespace ActorDist.Course.Maelstrom.Network;

/// <summary>The distribution of message latency between nodes.</summary>
internal sealed record Latency(double MeanMs, LatencyShape Shape)
{
    private const double NanosecondsPerMs = 1e6;

    /// <summary>Samples one message's latency in nanoseconds.</summary>
    public long Draw(SeededRandom random) => (long)(NanosecondsPerMs * Shape switch
    {
        LatencyShape.Uniform => 2 * MeanMs * random.Unit(),
        LatencyShape.Exponential => -MeanMs * Math.Log(1 - random.Unit()),
        _ => MeanMs,
    });
}

/// <summary>How latencies are distributed.</summary>
internal enum LatencyShape
{
    /// <summary>Always the mean.</summary>
    Constant,

    /// <summary>From zero to twice the mean.</summary>
    Uniform,

    /// <summary>Most take less than the mean, a few much more.</summary>
    Exponential,
}
