using System.Net;
using ActorDist.Cluster.Hocon;
using ActorDist.Cluster.Registers.Founding;
using ActorDist.Cluster.Registers.Receipts;
using Akka.Configuration;

namespace ActorDist.Cluster.Registers;

/// <summary>The section <c>actordist.registers</c> of the configuration, which says what each value means.</summary>
/// <param name="FoundingReplicas">How many replicas the registers are founded with.</param>
/// <param name="OperationTimeout">When an operation is answered anyway.</param>
/// <param name="HedgeAfter">How long a silent preferred proposer is waited for before this node proposes itself.</param>
/// <param name="MaxUnderWay">Operations under way at this node before more are refused.</param>
/// <param name="MaxWaiting">Operations that wait for one register's round before more are refused.</param>
/// <param name="PreparedBytes">Bytes of state kept for registers whose next ballot is already promised.</param>
/// <param name="CollectAfter">How long a deleted register's tombstone stays at least; zero keeps it for ever.</param>
/// <param name="StreamEndPoint">The loopback address for replica streams without TLS, or null for none.</param>
public sealed record RegisterSettings(
    int FoundingReplicas,
    TimeSpan OperationTimeout,
    TimeSpan HedgeAfter,
    int MaxUnderWay,
    int MaxWaiting,
    long PreparedBytes,
    TimeSpan CollectAfter,
    IPEndPoint? StreamEndPoint = null)
{
    /// <summary>Whether the disk is taken as it is, though others remember more of it (<c>actordist.storage.accept-loss</c>).</summary>
    public bool AcceptLoss { get; init; }

    /// <summary>How long a change of the replicas may stand still before another node goes on with it.</summary>
    public TimeSpan ResumeChangeAfter { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Bytes of records that are kept in memory as they are on disk.</summary>
    public long RecentBytes { get; init; }

    /// <summary>Whether each replica is the preferred proposer of some plain registers; else one is that of all.</summary>
    public bool SpreadsProposers { get; init; }

    /// <summary>Whether the node serves no data until a backup has been restored into its cluster.</summary>
    internal bool AwaitsRestore { get; init; }

    /// <summary>Whether the node never bootstraps a cluster.</summary>
    internal bool JoinsOnly { get; init; }

    /// <summary>The file that a bootstrap requires, or null if it requires none.</summary>
    internal BootstrapPermit? Permit { get; init; }

    /// <summary>The address for replica streams with TLS, or null for none.</summary>
    internal IPEndPoint? TlsStreamEndPoint { get; init; }

    /// <summary>No operation lives longer, so a tombstone may go after twice this.</summary>
    private static readonly TimeSpan LongestTimeout = TimeSpan.FromMinutes(1);

    /// <summary>How operations that clients name are remembered.</summary>
    public ReceiptSettings Idempotency { get; init; } = ReceiptSettings.Usual;

    /// <summary>The values of actordist.conf, over Akka.Remote.</summary>
    /// <param name="replicas">How many replicas the registers are founded with.</param>
    public static RegisterSettings Usual(int replicas) => new(
        replicas,
        OperationTimeout: TimeSpan.FromSeconds(5),
        HedgeAfter: TimeSpan.FromMilliseconds(100),
        MaxUnderWay: 65_536,
        MaxWaiting: 4096,
        PreparedBytes: 16 * 1024 * 1024,
        CollectAfter: TimeSpan.FromSeconds(60));

    /// <summary>Reads the settings.</summary>
    /// <exception cref="ConfigurationException">A value is not what its setting takes; the message names both.</exception>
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
            Permit = root.GetString("actordist.node.bootstrap-permit", "") is { Length: > 0 } permit ? new(Path.GetFullPath(permit)) : null,
            Idempotency = ReceiptSettings.From(root),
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
