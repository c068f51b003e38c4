using ActorDist.Faults.Hocon;
using Akka.Configuration;

namespace ActorDist.Cluster.Events;

/// <summary>The <c>actordist.events</c> settings.</summary>
/// <param name="Kept">The number of local events retained.</param>
/// <param name="Gathered">The number of cluster-wide events retained on a node with readers.</param>
/// <param name="SampledPerSecond">The number of event chains recorded per second for each sampled kind.</param>
/// <param name="MaxReaders">The maximum number of concurrent readers.</param>
/// <param name="File">Whether local events are also written to files.</param>
internal sealed record EventSettings(int Kept, int Gathered, int SampledPerSecond, int MaxReaders, bool File)
{
    private const int MostKept = 1_000_000;

    /// <summary>The defaults from actordist.conf.</summary>
    public static EventSettings Usual { get; } = new(Kept: 2048, Gathered: 16384, SampledPerSecond: 50, MaxReaders: 1024, File: false);

    /// <summary>Reads the settings.</summary>
    /// <exception cref="ConfigurationException">A setting is out of range.</exception>
    public static EventSettings From(Config root) => new(
        Within(root, "kept", 16, MostKept),
        Within(root, "gathered", 16, MostKept),
        Within(root, "sampled-per-second", 0, MostKept),
        Within(root, "max-readers", 1, 100_000),
        root.Switch("actordist.events.file"));

    private static int Within(Config root, string setting, int least, int most)
    {
        var path = $"actordist.events.{setting}";
        var value = root.Whole(path);
        return value >= least && value <= most
            ? value
            : throw new ConfigurationException($"{path} must be from {least} to {most}; it is {value}.");
    }
}
