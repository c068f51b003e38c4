using System.Diagnostics;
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
using Akka.Cluster;
using Akka.Configuration;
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
    private const string ClusteringAdvice = "Its actor system does not use Akka.Cluster. Call WithClustering, or set akka.actor.provider "
        + "to cluster. If it is meant to stay outside the cluster, put it in a group with \"member\": false in actordist.json.";

    private readonly AgentSettings _settings;
    private readonly AgentShutdown _shutdown = new();
    private volatile AgentView? _view;
    private volatile IHostApplicationLifetime? _host;
    private volatile bool _isListening;
    private volatile bool _lacksClustering;

    private AppAgent(AgentSettings settings)
    {
        _settings = settings;
        Peers = new AgentPeers(settings.Home, settings.Node);
        Events = new AgentEvents(settings.Node);
        Identity = new TestedIdentity(settings.Node, Peers.Names, OnListening);
        NonMember = settings.IsMember ? null : new NonMemberView(Identity.Faults);
    }

    /// <summary>Null unless the launcher started this process.</summary>
    public static AppAgent? Current { get; private set; }

    public AgentPeers Peers { get; }

    public AgentEvents Events { get; }

    public TestedIdentity Identity { get; }

    public ActorRoutes Actors { get; } = new();

    /// <summary>Null until the actor system has started.</summary>
    public AgentView? View => _view;

    /// <summary>Null for a cluster member. Any other node has no <see cref="View"/>.</summary>
    public NonMemberView? NonMember { get; }

    /// <summary>Why the node is not ready, or null.</summary>
    public string? Obstacle
    {
        get
        {
            if (NonMember is not null)
                return NonMember.Obstacle(_host);
            if (_lacksClustering)
                return ClusteringAdvice;
            if (!_isListening)
                return AgentSettings.SetupAdvice;
            if (_view is not { } view)
                return "The application's actors are still starting.";
            if (_host is { ApplicationStarted.IsCancellationRequested: false })
                return "The application's host is still starting.";
            return view.Obstacle;
        }
    }

    /// <summary>Why waiting will not make the node ready, or null.</summary>
    public string? LastingObstacle => _lacksClustering ? ClusteringAdvice : _view?.LastingObstacle(_settings.Members.Count);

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
        Environment.SetEnvironmentVariable(AgentSettings.HoconVariable, $"{agent.Overrides(system: null, own: null)}\n{extension}");
        var endpoints = new KestrelEndpoints(agent.Peers.Self, settings.ChosenUrls);
        var interceptor = new HostInterceptor(agent.Configure, endpoints, agent.Actors.Picker) { Built = agent.OnBuilt };
        DiagnosticListener.AllListeners.Subscribe(interceptor);
        foreach (var dependency in settings.Dependencies)
            DependencyLink.Start(dependency, agent.Peers.Self.NamedPorts![dependency.Name], agent.Identity.Faults);
        new AgentServer(new AgentRoutes(agent).ServeAsync).StartAsync(agent.Peers.Self.HttpPort).GetAwaiter().GetResult();
    }

    /// <summary>Starts the reports. The node also joins here if its settings could not name the seeds.</summary>
    public void Attach(ActorSystem system)
    {
        if (_view is not null || !_settings.IsMember)
            return;

        _lacksClustering = ((ExtendedActorSystem)system).Provider is not IClusterActorRefProvider;
        if (_lacksClustering)
            return;

        if (ClusterDashboard.Find(system) is null)
            ClusterDashboard.Start(system, new ClusterDashboardOptions());
        _shutdown.Watch(system, hasHost: _host is not null);
        system.ActorOf(MemberEventRecorder.Props(Events), "actordist-events");
        Actors.Attach(system);
        _view = new AgentView(system, Identity.Faults);

        var cluster = AkkaCluster.Get(system);
        if (cluster.Settings.SeedNodes.IsEmpty && !_settings.OwnJoin)
            cluster.JoinSeedNodes(_settings.Seeds.Select(seed => Address.Parse($"{cluster.SelfAddress.Protocol}://{system.Name}@{seed}")));
    }

    private void Configure(AkkaConfigurationBuilder akka, IServiceProvider services)
    {
        _host = services.GetService<IHostApplicationLifetime>();
        var own = akka.Configuration.GetOrElse(Config.Empty);
        akka.AddHocon(Overrides(HostedSystemName.Of(akka), own), HoconAddMode.Prepend);
        ManagementSetup.ClearAddress(akka);
        if (_settings.IsMember)
            akka.WithExtension<ProblemWatch.Provider>().AddStartup((started, _) => Attach(started));
    }

    private string Overrides(string? system, Config? own) =>
        $"{TestedTransport.Hocon}\n{LabHocon.Marker} = on\n{NodeOverrides.Of(_settings, Peers.Self, system, own)}";

    /// <summary>A member's host matters only if it runs the actor system.</summary>
    private void OnBuilt(IHost host)
    {
        if (!_settings.IsMember)
            _host = host.Services.GetService<IHostApplicationLifetime>();
    }

    private void OnListening(ActorSystem system, string address, bool hasStarted)
    {
        _isListening = true;
        Console.WriteLine($"{AgentSettings.FoundLine} at {address}.");
    }
}
