using System.Text.Json.Serialization;
using ActorDist.Testbed.Processes;

namespace ActorDist.Harness.Processes;

/// <summary>Where the simulated cloud of a cluster listens, and how it behaves.</summary>
/// <param name="Port">HTTP, on loopback.</param>
/// <param name="BuildTime">How long a server builds, such as 500ms.</param>
internal sealed record CloudSpec(int Port, string BuildTime)
{
    /// <summary>The name that selects the cloud in commands that take a node name.</summary>
    public const string Name = "cloud";

    /// <summary>The documented port.</summary>
    public const int DefaultPort = 8070;

    /// <summary>The default server build time, long enough to watch.</summary>
    public const string UsualBuildTime = "500ms";

    /// <summary>The loopback address that it listens on.</summary>
    public string Host { get; init; } = NodeSpec.Loopback;

    /// <summary>The choices for real servers, or null if servers are simulated.</summary>
    public RealServerSpec? Servers { get; init; }

    /// <summary>The base of its HTTP routes.</summary>
    [JsonIgnore]
    public Uri Http => new($"http://{Host}:{Port}/");

    /// <summary>A cloud at the documented port, or at a free one.</summary>
    public static CloudSpec Of(bool freePort, string buildTime = UsualBuildTime) => new(freePort ? FreePorts.Next() : DefaultPort, buildTime);
}
