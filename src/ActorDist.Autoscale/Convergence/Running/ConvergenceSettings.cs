using ActorDist.Autoscale.Convergence.Converging;
using ActorDist.Autoscale.Convergence.Planning;
using ActorDist.Faults.Hocon;
using Akka.Configuration;

namespace ActorDist.Autoscale.Convergence.Running;

/// <summary>The settings under <c>actordist.autoscale.convergence</c>.</summary>
/// <param name="Shards">The number of shards for groups. It must never change.</param>
/// <param name="Converger">The limits and delays of a group's owner.</param>
/// <param name="SweepInterval">How often to check for dirty groups whose owner needs waking.</param>
/// <param name="HealInterval">How often a converged group is reconciled with the cloud.</param>
/// <param name="MisfireWindow">How late a scheduled run may still fire.</param>
internal sealed record ConvergenceSettings(
    int Shards, ConvergerLimits Converger, TimeSpan SweepInterval, TimeSpan HealInterval, TimeSpan MisfireWindow)
{
    private const string Section = "actordist.autoscale.convergence";

    /// <summary>
    /// The maximum number of groups reconciled per second. With many groups, a pass can take longer than <see cref="HealInterval"/>.
    /// </summary>
    public int HealRate { get; init; } = 100;

    /// <summary>Reads the settings.</summary>
    /// <exception cref="ConfigurationException">A setting is invalid.</exception>
    public static ConvergenceSettings From(Config root)
    {
        var section = root.GetConfig(Section);
        return new ConvergenceSettings(
            Number(section, "shards", 1, 10_000),
            new ConvergerLimits(
                new PlanLimits(
                    Number(section, "max-creates", 1, 1000),
                    Number(section, "max-deletes", 1, 1000),
                    Time(section, "build-timeout", TimeSpan.FromSeconds(1), TimeSpan.FromDays(1))),
                Number(section, "max-parallel", 1, 100),
                Time(section, "poll", TimeSpan.FromMilliseconds(10), TimeSpan.FromMinutes(10)),
                Time(section, "first-retry", TimeSpan.FromMilliseconds(10), TimeSpan.FromMinutes(10)),
                Time(section, "last-retry", TimeSpan.FromMilliseconds(100), TimeSpan.FromHours(1)),
                Number(section, "max-retries", 1, 1000))
            {
                ListingLag = Time(section, "listing-lag", TimeSpan.Zero, TimeSpan.FromHours(1)),
            },
            Time(section, "sweep-interval", TimeSpan.FromMilliseconds(100), TimeSpan.FromHours(1)),
            Time(section, "heal-interval", TimeSpan.FromSeconds(1), TimeSpan.FromHours(24)),
            Time(section, "misfire-window", TimeSpan.FromSeconds(1), TimeSpan.FromDays(7)))
        {
            HealRate = Number(section, "heal-rate", 1, 10_000),
        };
    }

    private static int Number(Config section, string name, int least, int most)
    {
        var value = section.Whole(name, Section);
        return value >= least && value <= most
            ? value
            : throw new ConfigurationException($"{Section}.{name} must be {least} to {most}; it is {value}.");
    }

    private static TimeSpan Time(Config section, string name, TimeSpan least, TimeSpan most)
    {
        var value = section.Time(name, Section);
        return value >= least && value <= most
            ? value
            : throw new ConfigurationException(
                $"{Section}.{name} must be {least.TotalSeconds:0.###}s to {most.TotalSeconds:0.###}s; it is {value.TotalSeconds:0.###}s.");
    }
}
