using System.Diagnostics.Metrics;
using ActorDist.Management.Problems;
using Akka.Actor;
using Akka.DependencyInjection;
using Akka.Event;
using Microsoft.Extensions.Logging;

namespace ActorDist.Management.Telemetry;

/// <summary>Sends a member's problems and metrics to the application's own logger and meter listeners.</summary>
internal sealed class ApplicationTelemetry : IExtension
{
    private ApplicationTelemetry(ActorSystem system)
    {
        // Akka's log reaches ILogger only if the application has configured that, so the logger comes from its services.
        var setup = system.Settings.Setup.Get<DependencyResolverSetup>();
        var services = setup.HasValue ? setup.Value.DependencyResolver : null;
        var logger = services?.GetService<ILoggerFactory>()?.CreateLogger(ProblemLog.Category);
        var watch = ProblemWatch.Of(system);
        watch.Listener = new ProblemLog(logger ?? new AkkaLogger(Logging.GetLogger(system, ProblemLog.Category))).Update;

        var meter = services?.GetService<IMeterFactory>()?.Create(ApplicationMetrics.MeterName) ?? new Meter(ApplicationMetrics.MeterName);
        new ApplicationMetrics(system, watch).AddTo(meter);
        system.RegisterOnTermination(meter.Dispose);
    }

    /// <summary>Further calls do nothing.</summary>
    public static void Start(ActorSystem system) => system.WithExtension<ApplicationTelemetry, Provider>();

    internal sealed class Provider : ExtensionIdProvider<ApplicationTelemetry>
    {
        public override ApplicationTelemetry CreateExtension(ExtendedActorSystem system) => new(system);
    }
}
