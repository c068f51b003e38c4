using System.Net;
using ActorDist.Faults.Hocon;
using Akka.Configuration;

namespace ActorDist.Cluster.Membership.Evidence;

/// <summary>The failover settings in <c>actordist.takeover</c>.</summary>
/// <param name="Hello">The hello listener's address, or null if crash detection is off. Port 0 selects a free port.</param>
/// <param name="EarlyMinorityAfter">How long a node stays in a minority before it stops itself, or null if disabled.</param>
internal sealed record TakeoverSettings(IPEndPoint? Hello, TimeSpan? EarlyMinorityAfter)
{
    /// <summary>Whether to trigger Akka's periodic tasks early after a proven crash and after a removal.</summary>
    public bool IsAccelerated { get; init; }

    /// <summary>Reads the settings.</summary>
    /// <exception cref="ConfigurationException">A setting has an invalid value.</exception>
    public static TakeoverSettings From(Config root) =>
        new(HelloFrom(root), MinorityFrom(root)) { IsAccelerated = IsOn(root, "actordist.takeover.hurry") };

    private static IPEndPoint? HelloFrom(Config root)
    {
        var port = root.Whole("actordist.takeover.hello-port");
        var host = root.GetString("akka.remote.dot-netty.tcp.hostname");
        if (port is < IPEndPoint.MinPort or > IPEndPoint.MaxPort)
            throw new ConfigurationException($"actordist.takeover.hello-port must be from 0 to {IPEndPoint.MaxPort}; it is {port}.");
        if (!IsOn(root, "actordist.takeover.evidence"))
            return null;
        // NodeSettings accepts "localhost" and IP addresses. Reject other names, because they could resolve to any interface.
        var ip = string.Equals(host, "localhost", StringComparison.Ordinal) ? "127.0.0.1" : host;
        if (IPAddress.TryParse(ip, out var address))
            return new IPEndPoint(address, port);
        throw new ConfigurationException(
            $"actordist.takeover.evidence = on needs an IP address as akka.remote.dot-netty.tcp.hostname; it is '{host}'.");
    }

    private static TimeSpan? MinorityFrom(Config root)
    {
        if (!IsOn(root, "actordist.takeover.early-minority.enabled"))
            return null;
        var after = root.Time("actordist.takeover.early-minority.after");
        var stable = root.Time("akka.cluster.split-brain-resolver.stable-after");
        if (after > TimeSpan.Zero && after < stable)
            return after;
        throw new ConfigurationException(
            "actordist.takeover.early-minority.after must be above 0 and below akka.cluster.split-brain-resolver.stable-after "
            + $"({stable.TotalSeconds:0.###} s): the rest is the margin between the sides. It is {after.TotalSeconds:0.###} s.");
    }

    private static bool IsOn(Config root, string setting) => root.GetString(setting) switch
    {
        "on" or "true" => true,
        "off" or "false" => false,
        var other => throw new ConfigurationException($"{setting} must be on or off; it is '{other}'."),
    };
}
