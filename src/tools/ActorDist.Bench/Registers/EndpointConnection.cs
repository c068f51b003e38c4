using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Registers;

/// <summary>The connection settings of etcd's gRPC clients.</summary>
internal static class EndpointConnection
{
    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(2);

    /// <summary>One connection to one member.</summary>
    public static SocketsHttpHandler Handler() => new()
    {
        SslOptions = LabCredentials.ClientOptions(),
        UseProxy = false,
        UseCookies = false,
        AllowAutoRedirect = false,
        ActivityHeadersPropagator = null,
        ConnectTimeout = ConnectTimeout,
        PooledConnectionIdleTimeout = Timeout.InfiniteTimeSpan,
    };
}
