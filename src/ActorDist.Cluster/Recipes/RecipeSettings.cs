using ActorDist.Core.Recipes;
using ActorDist.Faults.Hocon;
using Akka.Configuration;

namespace ActorDist.Cluster.Recipes;

/// <summary>The <c>actordist.recipes</c> settings.</summary>
/// <param name="DefaultLease">The lease of a session that does not specify one.</param>
/// <param name="SweepInterval">The interval between checks for expired sessions.</param>
/// <param name="MaxWaits">The maximum number of waiting callers per node.</param>
internal sealed record RecipeSettings(TimeSpan DefaultLease, TimeSpan SweepInterval, int MaxWaits)
{
    /// <summary>The default settings.</summary>
    public static RecipeSettings Default { get; } = new(TimeSpan.FromSeconds(30), TimeSpan.FromMilliseconds(500), MaxWaits: 10_000);

    /// <summary>Reads the settings.</summary>
    /// <exception cref="ConfigurationException">A setting has an invalid value.</exception>
    public static RecipeSettings From(Config root)
    {
        var settings = new RecipeSettings(
            root.Time("actordist.recipes.default-lease"),
            root.Time("actordist.recipes.sweep-interval"),
            root.Whole("actordist.recipes.max-waits"));
        Check("default-lease", settings.DefaultLease, RecipeLimits.MinLease, RecipeLimits.MaxLease);
        Check("sweep-interval", settings.SweepInterval, least: 50, most: 60_000);
        return settings.MaxWaits >= 1
            ? settings
            : throw new ConfigurationException($"actordist.recipes.max-waits must be at least 1; it is {settings.MaxWaits}.");
    }

    private static void Check(string setting, TimeSpan value, int least, int most)
    {
        if (value.TotalMilliseconds < least || value.TotalMilliseconds > most)
        {
            throw new ConfigurationException(
                $"actordist.recipes.{setting} must be from {least} ms to {most} ms; it is {value.TotalMilliseconds} ms.");
        }
    }
}
