using System.Collections;
using System.Diagnostics;
using ActorDist.Autoscale.Requests.Reporting;
using ActorDist.Faults.Hocon;
using ActorDist.Node.Configuration;
using Akka.Configuration;
using Microsoft.Extensions.DependencyInjection.Extensions;
using OpenTelemetry.Exporter;
using OpenTelemetry.Metrics;
using OpenTelemetry.Resources;
using OpenTelemetry.Trace;

namespace ActorDist.Node.Telemetry;

/// <summary>
/// Configures OpenTelemetry. Prometheus metrics are served at /metrics. Metrics and traces are also exported over OTLP if the standard
/// environment variables set an endpoint. Names follow the semantic conventions, and our own start with actordist.
/// </summary>
internal static class NodeTelemetry
{
    private const string Endpoint = "OTEL_EXPORTER_OTLP_ENDPOINT";
    private const string MetricsEndpoint = "OTEL_EXPORTER_OTLP_METRICS_ENDPOINT";
    private const string TracesEndpoint = "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT";

    /// <summary>Reads the switch and, if it is on, validates the exporters' endpoints.</summary>
    internal static bool IsEnabled(Config config)
    {
        if (!config.Switch("actordist.telemetry.enabled"))
            return false;
        _ = (Url(MetricsEndpoint), Url(TracesEndpoint));
        return true;
    }

    /// <summary>Adds the meters and the exporters.</summary>
    /// <param name="builder">The node's builder.</param>
    /// <param name="name">The node's name, used as the service instance ID.</param>
    /// <param name="version">The product's version.</param>
    /// <param name="data">The data directory, or null to omit the disk metrics.</param>
    public static void AddNodeTelemetry(this WebApplicationBuilder builder, string name, string version, string? data = null)
    {
        // The node's builder does not load environment variables, so pass the OTEL_ ones on to the exporters.
        builder.Configuration.AddInMemoryCollection(Environment.GetEnvironmentVariables().Cast<DictionaryEntry>()
            .Where(variable => ((string)variable.Key).StartsWith("OTEL_", StringComparison.Ordinal))
            .Select(variable => KeyValuePair.Create((string)variable.Key, (string?)variable.Value)));
        builder.Services.TryAddSingleton<ClusterMetrics>();
        builder.Services.TryAddSingleton(services => new StoreMetrics(services, name, services.GetRequiredService<ILogger<StoreMetrics>>()));
        if (data is not null)
            builder.Services.TryAddSingleton(_ => new MachineMetrics(version, data));
        var telemetry = builder.Services.AddOpenTelemetry()
            // The detector runs last, so that OTEL_SERVICE_NAME and OTEL_RESOURCE_ATTRIBUTES override our defaults.
            .ConfigureResource(resource => resource
                .AddService("actordist", serviceVersion: version, serviceInstanceId: name)
                .AddEnvironmentVariableDetector())
            .WithMetrics(metrics =>
            {
                metrics
                    .AddMeter("ActorDist.*", "System.Runtime", "Microsoft.AspNetCore.Hosting", "Microsoft.AspNetCore.Server.Kestrel")
                    .AddView("http.server.request.duration", Histogram(0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 5))
                    .AddView("actordist.*.duration", Histogram(0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 5))
                    .AddView(SeriesLimits.ViewOf)
                    .AddPrometheusExporter();
                if (Has(Endpoint) || Has(MetricsEndpoint))
                {
                    metrics.AddOtlpExporter(exporter => SendTo(exporter, MetricsEndpoint));
                }
            });
        if (Has(Endpoint) || Has(TracesEndpoint))
        {
            telemetry.WithTracing(traces => traces
                .AddSource(RequestTelemetry.SourceName, "Microsoft.AspNetCore")
                .AddOtlpExporter(exporter => SendTo(exporter, TracesEndpoint)));
        }
    }

    /// <summary>
    /// Names each request's span after its method and route, following OpenTelemetry's conventions. Must run after routing.
    /// </summary>
    public static void UseSpanNames(this WebApplication app) => app.Use(next => http =>
    {
        if (Activity.Current is { } span && http.GetEndpoint() is RouteEndpoint route)
        {
            span.DisplayName = $"{http.Request.Method} {route.RoutePattern.RawText}";
            span.SetTag("http.route", route.RoutePattern.RawText);
        }

        return next(http);
    });

    /// <summary>Maps /metrics.</summary>
    public static void MapMetrics(this IEndpointRouteBuilder routes)
    {
        // No service depends on these, so resolve them here to create their instruments.
        _ = routes.ServiceProvider.GetRequiredService<ClusterMetrics>();
        _ = routes.ServiceProvider.GetRequiredService<StoreMetrics>();
        _ = routes.ServiceProvider.GetService<MachineMetrics>();
        _ = routes.ServiceProvider.GetService<Cluster.Health.RepairHealth>();
        routes.MapPrometheusScrapingEndpoint("/metrics");
    }

    /// <summary>Applies a signal-specific endpoint verbatim, because the exporter does not read those variables.</summary>
    private static void SendTo(OtlpExporterOptions exporter, string variable)
    {
        if (Url(variable) is { } url)
            exporter.Endpoint = url;
    }

    private static Uri? Url(string variable)
    {
        if (!Has(variable))
            return null;
        var text = Environment.GetEnvironmentVariable(variable)!;
        return Uri.TryCreate(text, UriKind.Absolute, out var endpoint)
            ? endpoint
            : throw new SettingException($"{variable} must be a URL such as http://127.0.0.1:4318/v1/traces; it is '{text}'.");
    }

    private static bool Has(string variable) => Environment.GetEnvironmentVariable(variable) is { Length: > 0 };

    private static ExplicitBucketHistogramConfiguration Histogram(params double[] bounds) => new() { Boundaries = bounds };
}
