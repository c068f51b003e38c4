using Akka.Configuration;
using Akka.Hosting;

namespace ActorDist.Cluster.Tls;

/// <summary>Enables TLS between cluster members.</summary>
internal static class TlsHosting
{
    /// <summary>Installs the TLS transport in Akka.Remote. Call it before <c>AddFaults</c>, which wraps it.</summary>
    /// <param name="builder">The actor system's builder.</param>
    /// <param name="tls">The certificate and trust settings, or null for plain TCP.</param>
    public static AkkaConfigurationBuilder AddTls(this AkkaConfigurationBuilder builder, TlsSetup? tls) => tls is null
        ? builder
        : builder
            .AddHocon(
                ConfigurationFactory.ParseString(
                    $"akka.remote.dot-netty.tcp.transport-class = \"{typeof(TlsTransport).FullName}, {typeof(TlsTransport).Assembly.GetName().Name}\""),
                HoconAddMode.Prepend)
            .AddSetup(tls);
}
