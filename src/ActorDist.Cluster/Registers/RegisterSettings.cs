using System.Net;
using ActorDist.Cluster.Registers.Bootstrap;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Faults.Hocon;
using Akka.Configuration;

namespace ActorDist.Cluster.Registers;

/// <summary>The <c>actordist.registers</c> settings.</summary>
/// <param name="FoundingReplicas">The size of the initial replica set.</param>
/// <param name="OperationTimeout">The timeout of one operation.</param>
/// <param name="HedgeAfter">How long to wait for a silent preferred proposer before proposing locally.</param>
/// <param name="MaxUnderWay">The maximum number of concurrent operations per node.</param>
/// <param name="MaxWaiting">The maximum number of queued operations per register.</param>
/// <param name="PreparedBytes">The cache size for registers whose next ballot is already promised.</param>
/// <param name="CollectAfter">The minimum lifetime of a tombstone. Zero disables collection.</param>
/// <param name="StreamEndPoint">The loopback address for replica streams without TLS, or null for none.</param>
internal sealed record RegisterSettings(
    int FoundingReplicas,
    TimeSpan OperationTimeout,
    TimeSpan HedgeAfter,
    int MaxUnderWay,
    int MaxWaiting,
    long PreparedBytes,
    TimeSpan CollectAfter,
    IPEndPoint? StreamEndPoint = null)
{
    /// <summary>
    /// Whether a restarted replica greets its peers, to vote and to count in their downing decisions before it has joined. It is off in an
    /// embedded cluster. Members that differ in this would down each other by different rules.
    /// </summary>
    internal bool GreetsPeers { get; init; }

    /// <summary>Whether to start even if peers report that this disk has lost writes (<c>actordist.storage.accept-loss</c>).</summary>
    public bool AcceptLoss { get; init; }

    /// <summary>How long a replica set change may stall before another node resumes it.</summary>
    public TimeSpan ResumeChangeAfter { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>The size of the in-memory cache of stored records, in bytes.</summary>
    public long RecentBytes { get; init; }

    /// <summary>Whether plain registers are spread over all replicas as preferred proposers, instead of sharing one.</summary>
    public bool SpreadsProposers { get; init; }

    /// <summary>Whether the node serves no data until a backup has been restored into its cluster.</summary>
    internal bool AwaitsRestore { get; init; }

    /// <summary>Whether the node never bootstraps a cluster.</summary>
    internal bool JoinsOnly { get; init; }

    /// <summary>The file that a bootstrap requires, or null if it requires none.</summary>
    internal BootstrapPermit? Permit { get; init; }

    /// <summary>Whether a bootstrap without a permit gives up on a silent seed. Only an empty setting allows that.</summary>
    internal bool SkipsSilentSeeds { get; init; }

    /// <summary>The address for replica streams with TLS, or null for none.</summary>
    internal IPEndPoint? TlsStreamEndPoint { get; init; }

    /// <summary>The upper limit of the operation timeout. Tombstones must be kept for twice the timeout.</summary>
    private static readonly TimeSpan LongestTimeout = TimeSpan.FromMinutes(1);

    /// <summary>The retention and limit of idempotency keys.</summary>
    public IdempotencySettings Idempotency { get; init; } = IdempotencySettings.Usual;

    /// <summary>Returns the defaults from actordist.conf, using Akka.Remote.</summary>
    /// <param name="replicas">The size of the initial replica set.</param>
    public static RegisterSettings Usual(int replicas) => new(
        replicas,
        OperationTimeout: TimeSpan.FromSeconds(5),
        HedgeAfter: TimeSpan.FromMilliseconds(100),
        MaxUnderWay: 65_536,
        MaxWaiting: 4096,
        PreparedBytes: 16 * 1024 * 1024,
        CollectAfter: TimeSpan.FromSeconds(60));

    /// <summary>Reads the settings.</summary>
    /// <exception cref="ConfigurationException">A setting has an invalid value.</exception>
    public static RegisterSettings From(Config root)
    {
        var (plain, tls) = StreamsFrom(root);
        var settings = new RegisterSettings(
            AtLeast(root, "actordist.node.replicas", 1),
            root.Time("actordist.registers.operation-timeout"),
            root.Time("actordist.registers.hedge-after"),
            AtLeast(root, "actordist.registers.max-under-way", 1),
            AtLeast(root, "actordist.registers.max-waiting", 1),
            root.Size("actordist.registers.prepared-bytes"),
            root.Time("actordist.registers.collect-after"),
            plain)
        {
            TlsStreamEndPoint = tls,
            AwaitsRestore = root.Switch("actordist.registers.await-restore"),
            JoinsOnly = root.Switch("actordist.node.join-only"),
            Permit = BootstrapPermit.From(root),
            SkipsSilentSeeds = string.IsNullOrEmpty(root.GetString(BootstrapPermit.Setting, "")),
            Idempotency = IdempotencySettings.From(root),
            RecentBytes = root.Size("actordist.registers.recent-bytes"),
            SpreadsProposers = root.Switch("actordist.registers.spread-proposers"),
            AcceptLoss = root.Switch("actordist.storage.accept-loss"),
        };
        if (settings.OperationTimeout <= TimeSpan.Zero || settings.OperationTimeout > LongestTimeout)
        {
            throw new ConfigurationException(
                $"actordist.registers.operation-timeout must be above 0 and at most {LongestTimeout.TotalSeconds:0} s; "
                + $"it is {settings.OperationTimeout.TotalSeconds:0.###} s.");
        }

        if (settings.HedgeAfter <= TimeSpan.Zero || settings.HedgeAfter >= settings.OperationTimeout)
        {
            throw new ConfigurationException(
                "actordist.registers.hedge-after must be above 0 and below operation-timeout; "
                + $"it is {settings.HedgeAfter.TotalSeconds:0.###} s.");
        }

        return settings.CollectAfter == TimeSpan.Zero || settings.CollectAfter >= 2 * settings.OperationTimeout
            ? settings
            : throw new ConfigurationException(
                "actordist.registers.collect-after must be 0 or at least twice operation-timeout; "
                + $"it is {settings.CollectAfter.TotalSeconds:0.###} s.");
    }

    private static (IPEndPoint? Plain, IPEndPoint? Tls) StreamsFrom(Config root)
    {
        var channel = root.GetString("actordist.registers.channel");
        if (channel is not ("auto" or "akka" or "stream"))
            throw new ConfigurationException($"actordist.registers.channel must be auto, akka or stream; it is '{channel}'.");
        var host = root.GetString("akka.remote.dot-netty.tcp.hostname");
        var hasTls = root.Switch("akka.remote.dot-netty.tcp.enable-ssl") || !string.IsNullOrEmpty(root.GetString("actordist.tls.certificate"));
        if (channel is "akka" || !IPAddress.TryParse(host, out var address) || !(hasTls || IPAddress.IsLoopback(address)))
        {
            return channel is not "stream"
                ? default
                : throw new ConfigurationException(
                    $"actordist.registers.channel = stream requires TLS or a loopback address, but the node's host is {host}. "
                    + "Set actordist.tls.certificate, or use akka.");
        }

        var port = root.Whole("actordist.registers.stream-port");
        if (port is < IPEndPoint.MinPort or > IPEndPoint.MaxPort)
            throw new ConfigurationException($"actordist.registers.stream-port must be from 0 to {IPEndPoint.MaxPort}; it is {port}.");
        var endPoint = new IPEndPoint(address, port);
        return (IPAddress.IsLoopback(address) ? endPoint : null, hasTls ? endPoint : null);
    }

    private static int AtLeast(Config root, string setting, int least)
    {
        var value = root.Whole(setting);
        return value >= least ? value : throw new ConfigurationException($"{setting} must be at least {least}; it is {value}.");
    }
}
