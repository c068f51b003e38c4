using System.Diagnostics.Metrics;
using OpenTelemetry.Metrics;

namespace ActorDist.Node.Telemetry;

/// <summary>OpenTelemetry allocates 2,000 series per instrument in advance, about 150 KB. Most of ours have fewer than ten.</summary>
internal static class SeriesLimits
{
    private const int FewSeries = 128;

    /// <summary>A meter that is not listed, such as that of another program's capability, keeps the default.</summary>
    private static readonly string[] Meters =
    [
        "ActorDist.Admission", "ActorDist.Certificates", "ActorDist.Cluster", "ActorDist.Groups", "ActorDist.Idempotency",
        "ActorDist.Machine", "ActorDist.Registers.Repair", "ActorDist.ReplicaStreams", "ActorDist.Requests", "ActorDist.Stores",
        "Microsoft.AspNetCore.Hosting", "Microsoft.AspNetCore.Server.Kestrel", "System.Runtime",
    ];

    /// <summary>These have a series for each peer or exception type that the process has ever seen.</summary>
    private static readonly string[] OpenEnded = ["actordist.cluster.phi", "actordist.quorum.hints", "dotnet.exceptions"];

    /// <summary>The view of an instrument, or null to leave it unchanged. Histograms combine several tags, and keep the default.</summary>
    public static MetricStreamConfiguration? ViewOf(Instrument instrument)
    {
        var isKnown = Meters.Contains(instrument.Meter.Name, StringComparer.Ordinal);
        var mayHaveManySeries = instrument is Histogram<double> || OpenEnded.Contains(instrument.Name, StringComparer.Ordinal);
        if (!isKnown || mayHaveManySeries)
            return null;

        return new MetricStreamConfiguration { CardinalityLimit = FewSeries };
    }
}
