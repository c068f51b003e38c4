using ActorDist.Cluster.Hocon;
using Akka.Configuration;

namespace ActorDist.Cluster.Registers.Receipts;

/// <summary>The section <c>actordist.idempotency</c> of the configuration, which says what each value means.</summary>
/// <param name="Remember">How long at least an operation that a client named is answered the same.</param>
/// <param name="MaxReceipts">How many receipts there may be before a new name is refused.</param>
public sealed record ReceiptSettings(TimeSpan Remember, long MaxReceipts)
{
    /// <summary>What help and descriptions of routes say of a name.</summary>
    public const string Promise =
        "a retry with the same key on any node returns the original result and changes nothing, for at least 24 hours "
        + "(actordist.idempotency.remember)";

    /// <summary>The time to remember is counted in so many periods.</summary>
    internal const int Periods = 24;

    private static readonly TimeSpan Shortest = TimeSpan.FromSeconds(Periods);

    /// <summary>A day and five million: about a gigabyte on every replica's disk.</summary>
    public static ReceiptSettings Usual { get; } = new(TimeSpan.FromDays(1), MaxReceipts: 5_000_000);

    /// <summary>The minimum length of a period, the unit in which the cluster counts the age of records.</summary>
    public TimeSpan Period => Remember / Periods;

    /// <summary>The length of an epoch of short-lived keys. Clients rely on this value.</summary>
    internal TimeSpan Epoch { get; init; } = TimeSpan.FromMinutes(2);

    /// <summary>Reads the settings.</summary>
    /// <exception cref="ConfigurationException">A value is not what its setting takes; the message names both.</exception>
    public static ReceiptSettings From(Config root)
    {
        if (!root.HasPath("actordist.idempotency"))
            return Usual;
        var settings = new ReceiptSettings(root.Time("actordist.idempotency.remember"), root.Whole("actordist.idempotency.max-keys"));
        if (settings.Remember < Shortest)
        {
            throw new ConfigurationException(
                $"actordist.idempotency.remember must be at least {Shortest.TotalSeconds:0} s; it is {settings.Remember.TotalSeconds:0.###} s.");
        }

        return settings.MaxReceipts > 0
            ? settings
            : throw new ConfigurationException($"actordist.idempotency.max-keys must be above 0; it is {settings.MaxReceipts}.");
    }
}
