using ActorDist.Faults.Hocon;
using Akka.Configuration;

namespace ActorDist.Cluster.Faults;

/// <summary>The settings in <c>actordist.faults</c>.</summary>
/// <param name="Enabled">Whether faults can be injected.</param>
/// <param name="MaxWaiting">The maximum bytes queued on one slowed connection.</param>
/// <param name="ControlTimeout">The timeout of fault control requests to other nodes.</param>
public sealed record FaultSettings(bool Enabled, long MaxWaiting, TimeSpan ControlTimeout)
{
    private const long LeastWaiting = 1024 * 1024;
    private const long MostWaiting = 256 * 1024 * 1024;
    private static readonly TimeSpan LongestTimeout = TimeSpan.FromMinutes(1);

    /// <summary>Reads the settings.</summary>
    /// <exception cref="ConfigurationException">A setting is invalid.</exception>
    public static FaultSettings From(Config root)
    {
        var settings = new FaultSettings(
            root.Switch("actordist.faults.enabled"),
            root.Size("actordist.faults.max-waiting"),
            root.Time("actordist.faults.control-timeout"));
        if (settings.MaxWaiting is < LeastWaiting or > MostWaiting)
        {
            throw new ConfigurationException(
                $"actordist.faults.max-waiting must be from 1 MiB to {MostWaiting / LeastWaiting} MiB; it is {settings.MaxWaiting} bytes.");
        }

        return settings.ControlTimeout > TimeSpan.Zero && settings.ControlTimeout <= LongestTimeout
            ? settings
            : throw new ConfigurationException(
                $"actordist.faults.control-timeout must be above 0 and at most {LongestTimeout.TotalSeconds:0} s; "
                + $"it is {settings.ControlTimeout.TotalSeconds:0.###} s.");
    }
}
