using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Faults.Hocon;
using Akka.Configuration;

namespace ActorDist.Autoscale.Requests;

/// <summary>The settings under <c>actordist.requests</c>.</summary>
/// <param name="Shards">The number of shards for request IDs. It must never change.</param>
/// <param name="WriteToMajority">True to acknowledge a write once it is durable on a majority, false to acknowledge it from the owner's
/// memory.</param>
/// <param name="AnswerTimeout">How long the client waits before it reports an unknown outcome.</param>
/// <param name="RetryAfter">How long the client waits before it resends a request.</param>
/// <param name="MaxWaiting">The maximum number of callers that can wait for one ID.</param>
internal sealed record ScalingRequestSettings(
    int Shards,
    bool WriteToMajority,
    TimeSpan AnswerTimeout,
    TimeSpan RetryAfter,
    int MaxWaiting)
{
    /// <summary>The minimum time that a request is kept. Zero disables expiry.</summary>
    public TimeSpan Retention { get; init; }

    /// <summary>Whether the receiving node runs a request itself if the owner is silent.</summary>
    internal bool BypassesSilentOwner { get; init; }

    /// <summary>Reads the settings.</summary>
    /// <exception cref="ConfigurationException">A setting is invalid.</exception>
    public static ScalingRequestSettings From(Config root)
    {
        var requests = root.GetConfig("actordist.requests");
        return new ScalingRequestSettings(
            AtLeast(root, "actordist.requests.shards", 1),
            requests.GetString("write-consistency") switch
            {
                "majority" => true,
                "local" => false,
                var other => throw new ConfigurationException(
                    $"actordist.requests.write-consistency must be majority or local; it is '{other}'."),
            },
            root.Time("actordist.requests.answer-timeout"),
            root.Time("actordist.requests.retry-after"),
            AtLeast(root, "actordist.requests.max-waiting", 1))
        {
            Retention = RetentionFrom(root),
            BypassesSilentOwner = requests.HasPath("bypass-silent-owner") && root.Switch("actordist.requests.bypass-silent-owner"),
        };
    }

    private static TimeSpan RetentionFrom(Config root)
    {
        const string Setting = "actordist.requests.retention";
        var retention = root.HasPath(Setting) ? root.Time(Setting) : TimeSpan.Zero;
        var least = IdempotencySettings.From(root).Remember;
        if (retention == TimeSpan.Zero || retention >= least)
            return retention;
        throw new ConfigurationException(
            $"{Setting} must be 0 or at least actordist.idempotency.remember ({least.TotalSeconds:0} s); "
            + $"it is {retention.TotalSeconds:0.###} s.");
    }

    private static int AtLeast(Config root, string setting, int least)
    {
        var value = root.Whole(setting);
        return value >= least ? value : throw new ConfigurationException($"{setting} must be at least {least}; it is {value}.");
    }
}
