using ActorDist.Faults.Hocon;
using Akka.Configuration;

namespace ActorDist.Node.Gates;

/// <summary>The section <c>actordist.admission</c> of the configuration, which explains each value.</summary>
internal sealed record AdmissionSettings(bool IsEnabled, int MaxRunning, TimeSpan MaxWait)
{
    /// <exception cref="ConfigurationException">A value is out of range.</exception>
    public static AdmissionSettings From(Config root)
    {
        var (running, wait) = (root.Whole("actordist.admission.max-running"), root.Time("actordist.admission.max-wait"));
        if (running < 1)
            throw new ConfigurationException($"actordist.admission.max-running must be at least 1; it is {running}.");
        return wait >= TimeSpan.Zero && wait <= TimeSpan.FromMinutes(1)
            ? new AdmissionSettings(root.Switch("actordist.admission.enabled"), running, wait)
            : throw new ConfigurationException($"actordist.admission.max-wait must be from 0 to 60 s; it is {wait.TotalSeconds:0.###} s.");
    }
}
