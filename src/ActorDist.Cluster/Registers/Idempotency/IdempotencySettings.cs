using ActorDist.Faults.Hocon;
using Akka.Configuration;

namespace ActorDist.Cluster.Registers.Idempotency;

/// <summary>The <c>actordist.idempotency</c> settings.</summary>
/// <param name="Remember">The minimum retention of an idempotency key.</param>
/// <param name="MaxKeyRecords">The number of stored records at which new keys are rejected, or 0 if only the disk limits them.</param>
internal sealed record IdempotencySettings(TimeSpan Remember, long MaxKeyRecords)
{
    /// <summary>The description of idempotency keys in command help and API documentation.</summary>
    public const string Promise =
        "a retry with the same key on any node returns the original result and changes nothing, for at least 24 hours "
        + "(actordist.idempotency.remember)";

    /// <summary>The retention time is divided into this many periods.</summary>
    internal const int Periods = 24;

    private static readonly TimeSpan Shortest = TimeSpan.FromSeconds(Periods);

    /// <summary>The defaults: one day, and as many records as fit.</summary>
    public static IdempotencySettings Usual { get; } = new(TimeSpan.FromDays(1), MaxKeyRecords: 0);

    /// <summary>The minimum length of a period, the unit in which the cluster counts the age of records.</summary>
    public TimeSpan Period => Remember / Periods;

    /// <summary>The length of an epoch of short-lived keys. Clients rely on this value.</summary>
    internal TimeSpan Epoch { get; init; } = TimeSpan.FromMinutes(2);

    /// <summary>Reads the settings.</summary>
    /// <exception cref="ConfigurationException">A setting has an invalid value.</exception>
    public static IdempotencySettings From(Config root)
    {
        if (!root.HasPath("actordist.idempotency"))
            return Usual;
        var settings = new IdempotencySettings(root.Time("actordist.idempotency.remember"), root.Whole("actordist.idempotency.max-keys"));
        if (settings.Remember < Shortest)
        {
            throw new ConfigurationException(
                $"actordist.idempotency.remember must be at least {Shortest.TotalSeconds:0} s; it is {settings.Remember.TotalSeconds:0.###} s.");
        }

        return settings.MaxKeyRecords >= 0
            ? settings
            : throw new ConfigurationException($"actordist.idempotency.max-keys must not be negative; it is {settings.MaxKeyRecords}.");
    }
}
