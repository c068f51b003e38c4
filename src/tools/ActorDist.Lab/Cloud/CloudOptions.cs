using System.Net;
using ActorDist.Harness.Processes;

namespace ActorDist.Lab.Cloud;

/// <summary>Options of the simulated cloud.</summary>
/// <param name="Port">The loopback port. 0 picks a free port.</param>
/// <param name="Ledger">The ledger's SQLite file, created if missing.</param>
/// <param name="BuildTime">How long a server is in BUILD before it is ACTIVE.</param>
/// <param name="Quota">The maximum number of servers per group.</param>
internal sealed record CloudOptions(int Port, string Ledger, TimeSpan BuildTime, int Quota)
{
    /// <summary>The default quota: the API's limit of 1000 servers, plus headroom for replacements.</summary>
    public const int UsualQuota = 2000;

    /// <summary>The loopback address that it listens on.</summary>
    public IPAddress Host { get; init; } = IPAddress.Loopback;

    /// <summary>The choices for real servers, or null if servers are simulated.</summary>
    public RealServerSpec? Servers { get; init; }

    /// <summary>The longest build time.</summary>
    public static readonly TimeSpan MaxBuildTime = TimeSpan.FromHours(1);
}
