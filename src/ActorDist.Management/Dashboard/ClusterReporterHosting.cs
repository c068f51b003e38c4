using ActorDist.Management.Telemetry;
using Akka.Hosting;

namespace ActorDist.Dashboard;

/// <summary>Adds the dashboard's reports and pbm to a member that runs without ASP.NET Core.</summary>
public static class ClusterReporterHosting
{
    /// <summary>
    /// Makes this member report to the dashboard and accept pbm clients. It does the same as <c>AddClusterDashboard</c>, whose package
    /// requires the ASP.NET Core runtime. Call only one of the two.
    /// </summary>
    public static AkkaConfigurationBuilder AddClusterReporter(this AkkaConfigurationBuilder akka, ClusterDashboardOptions? options = null)
    {
        ArgumentNullException.ThrowIfNull(akka);

        // Start watching before the application's actors, so that their first failures count.
        return akka.WithExtension<ApplicationTelemetry.Provider>()
            .AddStartup((system, _) => ClusterDashboard.StartAsync(system, options));
    }
}
