using ActorDist.Cluster.Registers;
using Akka.Actor;
using Akka.Hosting;

namespace ActorDist.Autoscale.Requests.Expiry;

/// <summary>Registers the expiry of scaling requests.</summary>
internal static class RequestExpiryRegistration
{
    /// <summary>Removes requests after <see cref="ScalingRequestSettings.Retention"/>. Does nothing if that is zero.</summary>
    public static AkkaConfigurationBuilder AddRequestExpiry(this AkkaConfigurationBuilder builder, ScalingRequestSettings settings) =>
        settings.Retention == TimeSpan.Zero ? builder : builder.WithActors((system, _, services) => system.ActorOf(
            Props.Create<RequestExpiry>(
                services.GetService<IConsensus>(),
                settings.Retention,
                services.GetService<RegisterSettings>().Idempotency.Period,
                services.GetService<TimeProvider>()),
            "request-expiry"));
}
