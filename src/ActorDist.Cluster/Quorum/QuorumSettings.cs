using System.Globalization;
using ActorDist.Core.Quorum;
using ActorDist.Faults.Hocon;
using Akka.Configuration;

namespace ActorDist.Cluster.Quorum;

/// <summary>The <c>actordist.quorum</c> settings.</summary>
/// <param name="Buckets">Each bucket's mode, request defaults and limits.</param>
/// <param name="FallbackAfter">How long a sloppy request waits for a primary before it uses a fallback.</param>
/// <param name="HandOffEvery">The hinted hand-off interval.</param>
/// <param name="ExchangeEvery">The anti-entropy interval.</param>
/// <param name="MaxRequests">The maximum number of concurrent requests per node.</param>
/// <param name="MaxHints">The maximum number of hints per node.</param>
/// <param name="MaxClockSkew">How far a last-write-wins timestamp may be ahead of the local clock.</param>
internal sealed record QuorumSettings(
    BucketSet Buckets,
    TimeSpan FallbackAfter,
    TimeSpan HandOffEvery,
    TimeSpan ExchangeEvery,
    int MaxRequests,
    long MaxHints,
    TimeSpan MaxClockSkew)
{
    private const string Section = "actordist.quorum";
    private const string BucketSection = "buckets";

    /// <summary>The highest configurable value size, because a value must fit in one command or request frame.</summary>
    private const int MaxValueLimit = 1024 * 1024;

    private static readonly TimeSpan LongestTimeout = TimeSpan.FromMinutes(1);

    /// <summary>The settings that a bucket can override.</summary>
    private static readonly string[] BucketKeys =
    [
        "mode", "n", "r", "w", "pr", "pw", "sloppy", "notfound-ok", "basic-quorum", "blocking-repair", "timeout", "sibling-warning",
        "sibling-limit", "value-limit", "object-warning", "object-limit",
    ];

    /// <summary>Reads the settings.</summary>
    /// <exception cref="ConfigurationException">A setting has an invalid value.</exception>
    public static QuorumSettings From(Config root)
    {
        var section = root.GetConfig(Section);
        var planned = root.Whole("actordist.node.replicas");
        var others = BucketFrom(section, Section, planned);
        var buckets = section.GetConfig(BucketSection);
        var named = buckets.IsEmpty
            ? []
            : buckets.Root.GetObject().Items.Keys.Select(name => KeyValuePair.Create(name, NamedFrom(section, buckets, name, planned)));
        try
        {
            return new QuorumSettings(
                new BucketSet(others, named),
                Positive(section, "fallback-after"),
                Positive(section, "hand-off-every"),
                Positive(section, "exchange-every"),
                AtLeastOne(section, Section, "max-requests"),
                AtLeastOne(section, Section, "max-hints"),
                Positive(section, "max-clock-skew"));
        }
        catch (FormatException e)
        {
            throw new ConfigurationException($"{Section}: {e.Message}", e);
        }
    }

    private static BucketOptions NamedFrom(Config section, Config buckets, string name, int planned)
    {
        var path = $"{Section}.{BucketSection}.{name}";
        if (!QuorumKey.TryParse($"{name}/x", out _, out var fault) || name.Contains('/', StringComparison.Ordinal))
            throw new ConfigurationException($"{path}: '{name}' is not a valid bucket name: {fault ?? "it contains a slash"}");
        var own = buckets.GetConfig($"\"{name}\"");
        foreach (var key in own.Root.GetObject().Items.Keys)
        {
            if (!BucketKeys.Contains(key, StringComparer.Ordinal))
                throw new ConfigurationException($"{path}.{key}: a bucket has no such setting; it has {string.Join(", ", BucketKeys)}.");
        }

        return BucketFrom(own.WithFallback(section), path, planned);
    }

    private static BucketOptions BucketFrom(Config section, string path, int planned) => BucketFrom(
        section, path, planned, AtLeastOne(section, path, "n"));

    private static BucketOptions BucketFrom(Config section, string path, int planned, int n) => new()
    {
        Mode = ModeOf(section, path),
        // Placement caps this at the size of the current replica set.
        N = n,
        InitialN = planned < n ? planned : null,
        R = SizeOf(section, path, "r", least: 1, n),
        W = SizeOf(section, path, "w", least: 1, n),
        PR = SizeOf(section, path, "pr", least: 0, n),
        PW = SizeOf(section, path, "pw", least: 0, n),
        Sloppy = section.Switch("sloppy", path),
        NotFoundOk = section.Switch("notfound-ok", path),
        BasicQuorum = section.Switch("basic-quorum", path),
        BlockingRepair = section.Switch("blocking-repair", path),
        Timeout = (long)TimeoutOf(section, path).TotalMilliseconds,
        SiblingWarning = AtLeastOne(section, path, "sibling-warning"),
        SiblingLimit = AtLeastOne(section, path, "sibling-limit"),
        ValueLimit = Bytes(section, path, "value-limit", MaxValueLimit),
        ObjectWarning = Bytes(section, path, "object-warning", int.MaxValue),
        ObjectLimit = Bytes(section, path, "object-limit", int.MaxValue),
    };

    private static BucketMode ModeOf(Config section, string path) => section.GetString("mode") switch
    {
        "siblings" => BucketMode.Siblings,
        "last-write-wins" => BucketMode.LastWriteWins,
        "plain-vector-clock" => BucketMode.PlainVectorClock,
        var other => throw new ConfigurationException(
            $"{path}.mode must be siblings, last-write-wins or plain-vector-clock; it is '{other}'."),
    };

    private static QuorumSize SizeOf(Config section, string path, string name, int least, int n)
    {
        QuorumSize size;
        try
        {
            size = QuorumSize.Parse(section.GetString(name));
        }
        catch (FormatException e)
        {
            throw new ConfigurationException($"{path}.{name}: {e.Message}.", e);
        }

        var number = size.Resolve(n, QuorumSize.Default);
        return number >= least && number <= n
            ? size
            : throw new ConfigurationException(string.Create(
                CultureInfo.InvariantCulture, $"{path}.{name} is {number}; it must be from {least} to {n}, n."));
    }

    private static TimeSpan TimeoutOf(Config section, string path)
    {
        var timeout = section.Time("timeout", path);
        return timeout > TimeSpan.Zero && timeout <= LongestTimeout
            ? timeout
            : throw new ConfigurationException(
                $"{path}.timeout must be above 0 and at most {LongestTimeout.TotalSeconds:0} s; it is {timeout.TotalSeconds:0.###} s.");
    }

    private static int Bytes(Config section, string path, string name, int most) =>
        section.Size(name, path) is var bytes && bytes >= 1 && bytes <= most
            ? (int)bytes
            : throw new ConfigurationException(string.Create(
                CultureInfo.InvariantCulture, $"{path}.{name} must be from 1 to {most} bytes; it is {bytes}."));

    private static TimeSpan Positive(Config section, string name)
    {
        var time = section.Time(name, Section);
        return time > TimeSpan.Zero
            ? time
            : throw new ConfigurationException($"{Section}.{name} must be above 0; it is {time.TotalSeconds:0.###} s.");
    }

    private static int AtLeastOne(Config section, string path, string name)
    {
        var value = section.Whole(name, path);
        return value >= 1 ? value : throw new ConfigurationException($"{path}.{name} must be at least 1; it is {value}.");
    }
}
