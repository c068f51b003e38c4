using System.Collections.Immutable;
using System.Net;
using System.Security.Cryptography;
using System.Text;
using ActorDist.Management;
using ActorDist.Management.Commands;
using ActorDist.Management.Membership;
using ActorDist.Management.Overview;
using ActorDist.Management.Palettes;
using ActorDist.Management.Pbm;
using ActorDist.Management.Problems;
using ActorDist.Management.Telemetry;
using Akka.Actor;
using Akka.Cluster;
using Akka.Configuration;
using Akka.Event;
using AkkaCluster = Akka.Cluster.Cluster;

namespace ActorDist.Dashboard;

/// <summary>Gathers the dashboard's data and serves pbm on one member. It stops with the actor system.</summary>
public sealed class ClusterDashboard : IExtension
{
    /// <summary>In a larger cluster, the other members' reports list only their suspected peers.</summary>
    private const int MaxMembersWithAllPeers = 40;

    /// <summary>The problems in an older report may have cleared. The page names its member as silent instead.</summary>
    private static readonly TimeSpan MaxProblemAge = TimeSpan.FromSeconds(5);

    private readonly ClusterOverview _overview = new(ImmutableDictionary<string, int>.Empty, TimeProvider.System);
    private readonly AkkaCluster _cluster;
    private volatile byte[]? _token;
    private volatile IActorRef? _commands;
    private int _started;

    private ClusterDashboard(ActorSystem system) => _cluster = AkkaCluster.Get(system);

    /// <summary>The address for pbm clients, or null if pbm is not listening.</summary>
    public IPEndPoint? PbmEndPoint { get; private set; }

    /// <summary>Returns the dashboard of an actor system, or null if it was not started.</summary>
    public static ClusterDashboard? Find(ActorSystem system) => system.TryGetExtension<ClusterDashboard>(out var found) ? found : null;

    /// <summary>Starts it without Akka.Hosting. Otherwise, use <c>AddClusterDashboard</c> or <c>AddClusterReporter</c>.</summary>
    /// <exception cref="ConfigurationException">The system does not use Akka.Cluster, the port is in use, or the token is blank.</exception>
    /// <exception cref="InvalidOperationException">It was already started.</exception>
    public static Task<ClusterDashboard> StartAsync(ActorSystem system, ClusterDashboardOptions? options = null)
    {
        try
        {
            return Task.FromResult(Start(system, options ?? new ClusterDashboardOptions()));
        }
        catch (Exception e)
        {
            return Task.FromException<ClusterDashboard>(e);
        }
    }

    internal static ClusterDashboard Start(ActorSystem system, ClusterDashboardOptions options)
    {
        ArgumentNullException.ThrowIfNull(system);
        if (!system.Settings.HasCluster)
            throw new ConfigurationException("The dashboard needs Akka.Cluster. Call WithClustering, or set akka.actor.provider = cluster.");
        if (options.PbmToken?.Trim() is "")
            throw new ConfigurationException("ClusterDashboardOptions.PbmToken is blank. Set a secret, or null to require none.");
        var dashboard = system.WithExtension<ClusterDashboard, Provider>();
        var launched = LaunchedNode.Current;
        if (launched is not null)
            options = options.ForLab(launched.Find(dashboard._cluster.SelfAddress)?.PbmPort, launched.Palettes);
        if (Interlocked.Exchange(ref dashboard._started, 1) == 1)
        {
            if (launched is null)
                throw new InvalidOperationException("The dashboard was already started. Add it once per actor system.");

            // The lab has started it first, because it cannot know whether the application will.
            dashboard.StartCommands(system, options);
            return dashboard;
        }

        system.Settings.InjectTopLevelFallback($$"""
            akka.actor.serializers.actordist-overview = "{{typeof(OverviewSerializer).AssemblyQualifiedName}}"
            akka.actor.serialization-bindings { "{{typeof(OverviewProtocol.IOverviewMessage).AssemblyQualifiedName}}" = actordist-overview }
            """);
        ApplicationTelemetry.Start(system);
        dashboard._overview.Start(system, NameOf, report => report);
        if (options.PbmEnabled)
            dashboard.StartPbm(system, options);
        return dashboard;
    }

    /// <summary>The JSON body that the page polls.</summary>
    internal object Snapshot()
    {
        var (state, self) = (_cluster.State, NameOf(_cluster.SelfMember));
        var names = state.Members.Select(NameOf).ToHashSet(StringComparer.Ordinal);
        var reports = _overview.Look().Where(entry => names.Contains(entry.Report.Node)).ToList();

        // This member's own problems are known without a report, and even if it has not joined.
        var own = NodeReport.Empty(self, _cluster.SelfMember) with { Problems = ProblemWatch.Of(_cluster.System).Problems };
        var recent = reports.Where(entry => entry.Age < MaxProblemAge).Select(entry => entry.Report);
        var problems = ProblemList.Of([.. recent.Prepend(own).DistinctBy(report => report.Node, StringComparer.Ordinal)]);
        return new
        {
            System = _cluster.System.Name,
            SelfNode = self,
            Pbm = PbmEndPoint?.ToString(),
            Members = state.Members.Select(member => new
            {
                Node = NameOf(member),
                Address = member.Address.ToString(),
                Status = member.Status.ToString(),
                Roles = member.Roles.Order(StringComparer.Ordinal),
                AppVersion = member.AppVersion.Version,
                IsReachable = !state.Unreachable.Contains(member),
                IsLeader = member.Address.Equals(state.Leader),
            }),
            problems.Problems,
            problems.Unchecked,
            Nodes = reports.Select(entry => new
            {
                AgeMs = Math.Round(entry.Age.TotalMilliseconds),
                Report = names.Count <= MaxMembersWithAllPeers || string.Equals(entry.Report.Node, self, StringComparison.Ordinal)
                    ? entry.Report
                    : entry.Report.WithoutHealthyPeers(),
            }),
        };
    }

    private static string NameOf(Member member) => MemberNames.FromAddress(member.Address);

    private void StartCommands(ActorSystem system, ClusterDashboardOptions options)
    {
        _token = options.PbmToken is null ? null : Encoding.UTF8.GetBytes(options.PbmToken);
        var earlier = _commands;

        // The log and system palettes are left out: an application's log and settings may hold secrets.
        var cluster = new ClusterPalette { IsReadOnly = !options.AllowChanges, Diagnose = new ApplicationDoctor(system, NameOf).Diagnose };
        _commands = CommandHosting.Start(
            system,
            earlier is null ? "actordist-pbm" : $"actordist-pbm-{Guid.NewGuid():N}",
            [new ActorPalette(), cluster, new ShardingPalette(), new PhiPalette(), .. options.Palettes]);
        if (earlier is not null)
            system.Stop(earlier);
    }

    private bool Accepts(string? shown) =>
        _token is not { } token || CryptographicOperations.FixedTimeEquals(token, Encoding.UTF8.GetBytes(shown ?? ""));

    private void StartPbm(ActorSystem system, ClusterDashboardOptions options)
    {
        StartCommands(system, options);
        var settings = new ListenerSettings { AcceptsToken = Accepts };
        var identity = new PbmListenerIdentity(NameOf(_cluster.SelfMember), ProductVersion.Current, PbmNodes);
        var listener = LoopbackListener.Bind(options.PbmPort);
        PbmEndPoint = (IPEndPoint)listener.LocalEndPoint!;
        _ = LoopbackListener.RunAsync(listener, new CommandServer(settings, identity, _ => Task.FromResult(_commands!)), system);
        system.Log.Info("pbm is listening. Try: pbm {0} cluster show", PbmEndPoint);
    }

    /// <summary>A member whose port is unknown is listed without one, so that <c>pbm --all</c> reports it as not reached.</summary>
    private IReadOnlyList<CommandNode> PbmNodes() =>
    [
        .. _cluster.State.Members.Select(member => new CommandNode(
            NameOf(member), member.Address.ToString(), PbmAddressOf(member.Address))),
    ];

    private string PbmAddressOf(Address member)
    {
        if (member.Equals(_cluster.SelfAddress))
            return $"{PbmEndPoint}";
        return LaunchedNode.Current?.Find(member) is { } node ? $"{IPAddress.Loopback}:{node.PbmPort}" : "";
    }

    private sealed class Provider : ExtensionIdProvider<ClusterDashboard>
    {
        public override ClusterDashboard CreateExtension(ExtendedActorSystem system) => new(system);
    }
}
