using System.Globalization;
using System.Text.Json.Serialization;
using ActorDist.Testbed.Processes;

namespace ActorDist.Harness.Processes;

/// <summary>The operator's choices for a local cloud that runs a process per server.</summary>
/// <param name="Program">The command line of a server, or null for the built-in web server.</param>
/// <param name="Directory">The program's working directory.</param>
/// <param name="Limit">The maximum number of servers in all groups together.</param>
/// <param name="BalancerPort">The loopback port of the load balancers.</param>
internal sealed record RealServerSpec(string? Program, string Directory, int Limit, int BalancerPort)
{
    public const int DefaultLimit = 10;

    public const int DefaultBalancerPort = 8060;

    [JsonIgnore]
    public Uri Balancer => new($"http://{NodeSpec.Loopback}:{BalancerPort}/");

    /// <summary>The same choices as options of <c>lab cloud</c>.</summary>
    public string[] Arguments() =>
    [
        "--real-servers",
        "--max-servers", Limit.ToString(CultureInfo.InvariantCulture),
        "--balancer-port", BalancerPort.ToString(CultureInfo.InvariantCulture),
        .. Program is null ? (string[])[] : ["--server-program", Program, "--server-directory", Directory],
    ];
}
