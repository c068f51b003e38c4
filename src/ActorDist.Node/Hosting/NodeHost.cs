using ActorDist.Cluster.AkkaBindings;
using ActorDist.Cluster.Commands.Palettes;
using ActorDist.Cluster.Health;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Membership.Joining;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Cluster.Storage;
using ActorDist.Cluster.Tls;
using ActorDist.Core.StateMachines;
using ActorDist.Management;
using ActorDist.Management.Commands;
using ActorDist.Management.Membership;
using ActorDist.Management.Pbm;
using ActorDist.Node.Access;
using ActorDist.Node.Capabilities;
using ActorDist.Node.Capabilities.Cluster;
using ActorDist.Node.Configuration;
using ActorDist.Node.Gates;
using ActorDist.Node.Http;
using ActorDist.Node.Logging;
using ActorDist.Node.Telemetry;
using Akka.Actor;
using Akka.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Serilog.Core;
using Serilog.Extensions.Logging;

namespace ActorDist.Node.Hosting;

/// <summary>Puts a node together: its capabilities, the actor system that they share, HTTP and the command host.</summary>
internal static class NodeHost
{
    /// <summary>The actor system's name, the same on every node of a cluster.</summary>
    public const string SystemName = PeerSettings.SystemName;

    /// <summary>How long SIGTERM may take: the sum of the phases that leave the cluster.</summary>
    private static readonly TimeSpan ShutdownTimeout = TimeSpan.FromSeconds(30);

    /// <summary>Builds the node without starting it. <paramref name="replace"/> can override services before any is created.</summary>
    public static WebApplication Build(
        NodeSettings settings, IReadOnlyList<Capability> capabilities, NodeResources resources, Action<IServiceCollection> replace)
    {
        var node = new NodeFoundation
        {
            Settings = settings,
            Directory = resources.Directory,
            Storage = resources.Storage,
            StateMachines = [.. capabilities.SelectMany(each => each.StateMachines)],
            OnFatal = resources.Failure.Report,
        };
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions { ApplicationName = "actordist" });
        builder.Logging.AddProvider(new SerilogLoggerProvider(resources.Log));
        // If this category is enabled at any level, ASP.NET allocates an activity and a scope per request. Its messages are redundant.
        builder.Logging.AddFilter("Microsoft.AspNetCore.Hosting.Diagnostics", LogLevel.None);
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel =>
        {
            kestrel.ListenHttp(settings.Http, settings.Http2, settings.HttpTls);
            kestrel.ListenPbm(settings.Pbm);
        });
        builder.Services.AddRoutingCore();
        StopSignals.RemoveHostHandler(builder.Services);
        builder.Services.Configure<HostOptions>(host => host.ShutdownTimeout = ShutdownTimeout);
        AddFoundation(builder.Services, node, resources.LogLevel);
        foreach (var capability in capabilities)
        {
            builder.Services.AddSingleton(capability);
            capability.AddServices(builder.Services, node);
        }

        builder.Services.AddPbmListener(settings.Pbm, services => new PbmListenerIdentity(
            settings.Name, ProductVersion.Current, () => CommandNodes(services.GetRequiredService<NodeDirectory>()))
        {
            Outage = () => services.GetRequiredService<ClusterDoctor>().Outage(),
            ClusterId = () => node.Directory.Identity.ClusterId,
            KeyEpoch = () => services.GetRequiredService<IdempotencyStore>().Epoch,
        });
        AddActors(builder.Services, node, capabilities, resources.Log);

        var hasTelemetry = NodeTelemetry.IsEnabled(settings.Config);
        if (hasTelemetry)
            builder.AddNodeTelemetry(settings.Name, ProductVersion.Current, node.Directory.Path);

        replace(builder.Services);
        var app = builder.Build();
        try
        {
            AddPipeline(app, node, capabilities, hasTelemetry);
            return app;
        }
        catch
        {
            // Mapping the routes creates the actor system. Its port must be free for the next attempt.
            ((IDisposable)app).Dispose();
            throw;
        }
    }

    /// <summary>Publishes the node's endpoints to its peers and to the endpoints file. Called after start-up.</summary>
    public static void Announce(WebApplication app, NodeSettings settings, NodeIdentity identity, EndpointsFile file)
    {
        var system = app.Services.GetRequiredService<ActorSystem>();
        var address = Akka.Cluster.Cluster.Get(system).SelfAddress.ToString();
        // The addresses are in the order in which Build adds the listeners.
        var doors = app.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!.Addresses
            .Select(url => new Uri(url))
            .ToArray();
        var (http, http2, pbm) = ($"{HostAddress.Of(doors[0])}", $"{HostAddress.Of(doors[1])}", $"{HostAddress.Of(doors[2])}");
        var evidence = EvidenceBoard.Get(system);
        NodeDirectory.Announce(
            system,
            new NodeDescription(
                settings.Name, address, Reachable(http), Reachable(http2), Reachable(pbm), identity.DiskId.ToString(), (ulong)identity.Incarnation)
            {
                RegisterFormat = RegisterState.NewestFormat,
                Stream = app.Services.ReplicaStreamEndPoint()?.ToString() ?? "",
                TlsStreamPort = app.Services.ReplicaTlsStreamPort(),
                Uid = evidence.Uid,
                Hello = evidence.Hello is { } hello ? settings.Peers.Reachable(hello).ToString() : "",
                Scheme = doors[0].Scheme,
                SharedSettings = SharedSettingsCheck.Describe(settings.Config),
            });
        file.Write(new Endpoints(settings.Name, address, http, http2, pbm, Environment.ProcessId, identity.Incarnation));

        string Reachable(string door) => settings.Peers.Reachable(door);
    }

    private static void AddPipeline(WebApplication app, NodeFoundation node, IReadOnlyList<Capability> capabilities, bool hasTelemetry)
    {
        var settings = node.Settings;
        app.UseUncachedAnswers();
        app.UseAbortWithActorSystem();
        app.UseMemberOrigins();
        app.UseOriginGuard(settings.Http.Address, settings.PublicUrl);
        app.UseClusterGuard(() => node.Directory.Identity.ClusterId);
        app.UseNodeCondition();
        app.UseUnreadyConnections();
        app.UseKeyHeaders();
        app.UseTokenGuard(settings.HttpTokens, settings.AuthenticatesReads);
        app.UseHeadRequests();
        app.UseWebSockets();
        app.UseRouting();
        app.UseArgumentGuard();
        app.UseGate();
        app.UseRequiredKeys();
        app.UseIdempotentRequests([.. capabilities.SelectMany(each => each.RoutesAnsweredOnce)]);
        app.UseSpanNames();
        app.MapNodeRoutes(capabilities, settings.Stage);
        if (hasTelemetry)
            app.MapMetrics();
    }

    private static void AddFoundation(IServiceCollection services, NodeFoundation node, LoggingLevelSwitch logLevel) => services
        .AddSingleton(node)
        .AddSingleton(node.Storage)
        .AddSingleton(node.Settings.Clock)
        .AddSingleton(TimeProvider.System)
        .AddSingleton<ILogThreshold>(provider => new LogThreshold(logLevel, provider.GetRequiredService<ActorSystem>))
        .AddHostedService(provider => new TokenWatch(node.Settings, provider.GetRequiredService<ILogger<TokenWatch>>()))
        .AddHostedService(provider => new CertificateWatch(
            node.Settings.Certificates, provider.GetRequiredService<TimeProvider>(), provider.GetRequiredService<ILogger<CertificateWatch>>()));

    private static void AddActors(IServiceCollection services, NodeFoundation node, IReadOnlyList<Capability> capabilities, Logger log) =>
        services.AddAkka(SystemName, (akka, provider) =>
        {
            akka.AddHocon(node.Settings.Config, HoconAddMode.Prepend)
                .AddHocon(StopSignals.WithoutAkkaHandler, HoconAddMode.Prepend)
                .ConfigureLoggers(loggers =>
                {
                    loggers.ClearLoggers();
                    loggers.AddLogger<AkkaLogger>();
                })
                .AddSetup(new AkkaLogger.Target(log))
                .AddTls(node.Settings.Peers.Tls)
                .AddNodeStorage(node.Storage)
                .WithActors((system, _) =>
                {
                    UnexpectedShutdown.Watch(system, provider.GetRequiredService<IHostApplicationLifetime>(), node.OnFatal);
                    if (ResolveCache.DropOnTermination(system) is { } error)
                        log.Warning("{Error:l}", error);
                });
            foreach (var capability in capabilities)
                capability.AddActors(akka, provider);
            akka.AddCommandHost(_ => capabilities.SelectMany(each => each.Palettes(provider))
                .Select(each => CommandGate.Before(each, provider))
                .OrderBy(each => each.Palette.ModuleName, StringComparer.Ordinal));
        });

    private static IReadOnlyList<CommandNode> CommandNodes(NodeDirectory directory) =>
        [.. directory.Nodes.Select(node => new CommandNode(node.Name, node.Address, node.Pbm))];
}
