using ActorDist.Autoscale;
using ActorDist.Autoscale.Cloud;
using ActorDist.Autoscale.Cloud.Palettes;
using ActorDist.Autoscale.Convergence.Running;
using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.GroupAccess.Naming;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Palettes;
using ActorDist.Autoscale.Requests;
using ActorDist.Autoscale.Requests.Expiry;
using ActorDist.Autoscale.Requests.Records;
using ActorDist.Autoscale.Requests.Reporting;
using ActorDist.Autoscale.Tenants;
using ActorDist.Autoscale.Webhooks;
using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Events;
using ActorDist.Cluster.Monitoring;
using ActorDist.Cluster.Names;
using ActorDist.Core.StateMachines;
using ActorDist.Node.Gates;
using Akka.Configuration;
using Akka.Hosting;

namespace ActorDist.Node.Capabilities.Autoscale;

/// <summary>Adds scaling requests, scaling groups and the cloud provider.</summary>
internal sealed class AutoscaleCapability(Config config) : Capability
{
    private readonly ScalingRequestSettings _requests = ScalingRequestSettings.From(config);
    private readonly CloudSettings _cloud = CloudSettings.From(config);
    private readonly ConvergenceSettings _convergence = ConvergenceSettings.From(config);

    /// <inheritdoc/>
    public override IEnumerable<IStateMachine> StateMachines =>
    [
        new EffectStateMachine(), new RequestTargetStateMachine(), new ScalingGroupStateMachine(), new TenantStateMachine(), new WebhookStateMachine(),
        new RenameMarkStateMachine(),
    ];

    /// <inheritdoc/>
    public override void AddServices(IServiceCollection services, NodeFoundation node) => services
        .AddConvergence(_cloud, _convergence)
        .AddScalingRequests(_requests)
        .AddSingleton<LaunchReader>()
        .AddSingleton<AutoscaleHealth>()
        .AddSingleton(provider => SourcesOf(provider.GetRequiredService<RequestTelemetry>()));

    /// <inheritdoc/>
    public override void AddActors(AkkaConfigurationBuilder akka, IServiceProvider services)
    {
        var events = services.GetRequiredService<NodeEventLog>();
        akka.AddConvergence(_cloud, _convergence, events)
            .AddRequestExpiry(_requests)
            .AddScalingRequests(services.GetRequiredService<NodeFoundation>().Settings.Name, _requests, events)
            .WithActors((system, _) => services.GetRequiredService<AutoscaleHealth>().Start(system));
    }

    /// <inheritdoc/>
    public override IEnumerable<CommandPaletteHandler> Palettes(IServiceProvider services)
    {
        var groups = services.GetRequiredService<ScalingGroups>();
        return
        [
            new AutoscalePalette(
                groups, services.GetRequiredService<ConvergenceExplainer>(), _requests, services.GetRequiredService<RequestTelemetry>(),
                services.GetRequiredService<RequestExecutor>())
            {
                Admit = async cancellation => await services.GetRequiredService<AdmissionControl>().EnterAsync("autoscale", cancellation),
                Launches = services.GetRequiredService<LaunchReader>(),
            },
            new CloudPalette(services.GetRequiredService<CloudConsole>(), groups.FindAsync) { NameOf = groups.NameOfAsync },
        ];
    }

    /// <inheritdoc/>
    public override IEnumerable<KeyValuePair<string, NameLister>> Names(IServiceProvider services) =>
        AutoscaleNames.Of(services.GetRequiredService<ScalingGroups>(), services.GetRequiredService<KeyNames>());

    /// <inheritdoc/>
    public override void MapRoutes(IEndpointRouteBuilder routes)
    {
        routes.MapRequestRoutes();
        routes.MapAutoscaleRoutes();
        routes.MapGroupSurvey();
    }

    private OverviewSources SourcesOf(RequestTelemetry requests) => new(() => requests.UnderWay, () => requests.Answered)
    {
        ShardCounts = new Dictionary<string, int>(StringComparer.Ordinal) { [ScalingRequestRegistration.TypeName] = _requests.Shards },
    };
}
