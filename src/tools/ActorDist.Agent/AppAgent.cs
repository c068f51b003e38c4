using System.Text.Json;
using ActorDist.Agent.Actors;
using ActorDist.Agent.AkkaBindings;
using ActorDist.Agent.Tapping;
using ActorDist.Dashboard;
using ActorDist.Faults;
using ActorDist.Faults.Tested;
using ActorDist.Harness.Applications;
using ActorDist.Management.Membership;
using ActorDist.Management.Problems;
using Akka.Actor;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using AkkaCluster = Akka.Cluster.Cluster;

namespace ActorDist.Agent;

/// <summary>
/// Runs inside an application's process, and makes it a node of the local cluster. It overrides Akka's address and seeds, installs the
/// testbed's transport, starts the reporter and pbm, and answers the routes that the launcher asks of every node.
/// </summary>
internal sealed class AppAgent
{
    private readonly AgentSettings _settings;
    private readonly AgentShutdown _shutdown = new();
    private volatile AgentView? _view;
    private volatile IHostApplicationLifetime? _host;
    private volatile bool _isListening;

    private AppAgent(AgentSettings settings)
    {
        _settings = settings;
        Peers = new AgentPeers(settings.Home, settings.Node);
        Events = new AgentEvents(settings.Node);
        Identity = new TestedIdentity(settings.Node, Peers.Names, OnListening);
    }

    /// <summary>Null unless the launcher started this process.</summary>
    public static AppAgent? Current { get; private set; }

    public AgentPeers Peers { get; }

    public AgentEvents Events { get; }

    public TestedIdentity Identity { get; }

    public ActorRoutes Actors { get; } = new();

    /// <summary>Null until the actor system has started.</summary>
    public AgentView? View => _view;

    /// <summary>Why the node is not ready, or null.</summary>
    public string? Obstacle
    {
        get
        {
            if (!_isListening)
                return AgentSettings.SetupAdvice;
            if (_view is not { } view)
                return "The application's actors are still starting.";
            if (_host is { ApplicationStarted.IsCancellationRequested: false })
                return "The application's host is still starting.";
            return view.Obstacle;
        }
    }

    private string Overrides => $$"""
        akka.remote.dot-netty.tcp {
          hostname = "{{Peers.Self.Host}}"
          public-hostname = "{{Peers.Self.Host}}"
          port = {{Peers.Self.Port}}
          public-port = {{Peers.Self.Port}}
        }
        {{TestedTransport.Hocon}}
        {{LabHocon.Marker}} = on

        # The nodes start together, so the first attempt to join is often too early.
        akka.cluster.seed-node-timeout = 1s
        """;

    public static void Start()
    {
        if (Environment.GetEnvironmentVariable(AgentSettings.Variable) is not { } json)
            return;

        // A process that the application starts is no node.
        Environment.SetEnvironmentVariable(AgentSettings.Variable, value: null);
        var settings = JsonSerializer.Deserialize<AgentSettings>(json)!;
        Console.WriteLine($"{AgentSettings.StartLine} {settings.Node} at {DateTimeOffset.UtcNow:u}.");

        var agent = new AppAgent(settings);
        Current = agent;
        LaunchedNode.Current = new LaunchedNode(agent.Peers.Find) { Palettes = [new LinkPalette(settings.Home), new AppPalette()] };
        MessageHooks.Install();
        LabHocon.Install();
        TestedIdentity.Starting[agent.Peers.Self.Port] = agent.Identity;
        var extension = $"akka.extensions = [\"{typeof(AgentExtension).FullName}, {typeof(AgentExtension).Assembly.GetName().Name}\"]";
        Environment.SetEnvironmentVariable(AgentSettings.HoconVariable, $"{agent.HoconWith([])}\n{extension}");
        HostInterceptor.Install(agent.Configure, new KestrelEndpoints(agent.Peers.Self, settings.ChosenUrls), agent.Actors.Picker);
        new AgentServer(new AgentRoutes(agent).ServeAsync).StartAsync(agent.Peers.Self.HttpPort).GetAwaiter().GetResult();
    }

    /// <summary>Starts the reports. The node also joins here if its settings could not name the seeds.</summary>
    public void Attach(ActorSystem system)
    {
        if (_view is not null)
            return;

        if (ClusterDashboard.Find(system) is null)
            ClusterDashboard.Start(system, new ClusterDashboardOptions());
        _shutdown.Watch(system, hasHost: _host is not null);
        system.ActorOf(MemberEventRecorder.Props(Events), "actordist-events");
        Actors.Attach(system);
        _view = new AgentView(system, Identity.Faults);

        var cluster = AkkaCluster.Get(system);
        if (cluster.Settings.SeedNodes.IsEmpty)
            cluster.JoinSeedNodes(SeedsOf(cluster.SelfAddress.Protocol, system.Name).Select(Address.Parse));
    }

    private void Configure(AkkaConfigurationBuilder akka, IServiceProvider services)
    {
        _host = services.GetService<IHostApplicationLifetime>();
        var usesTls = akka.Configuration.HasValue && akka.Configuration.Value.GetBoolean("akka.remote.dot-netty.tcp.enable-ssl");
        var seeds = HostedSystemName.Of(akka) is { } system ? SeedsOf(usesTls ? "akka.ssl.tcp" : "akka.tcp", system) : [];
        akka.AddHocon(HoconWith(seeds), HoconAddMode.Prepend)
            .WithExtension<ProblemWatch.Provider>()
            .AddStartup((started, _) => Attach(started));
    }

    private IEnumerable<string> SeedsOf(string scheme, string system) => _settings.Seeds.Select(seed => $"{scheme}://{system}@{seed}");

    private string HoconWith(IEnumerable<string> seeds) =>
        $"{Overrides}\nakka.cluster.seed-nodes = [{string.Join(", ", seeds.Select(seed => $"\"{seed}\""))}]\n{_settings.Hocon}";

    private void OnListening(ActorSystem system, string address, bool hasStarted)
    {
        _isListening = true;
        Console.WriteLine($"{AgentSettings.FoundLine} at {address}.");
    }
}
