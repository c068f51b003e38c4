using System.Collections.Immutable;
using System.Net;
using System.Reflection;
using System.Security.Cryptography;
using System.Text;
using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Commands.Palettes;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Overview;
using ActorDist.Node.Commands;
using Akka.Actor;
using Akka.Cluster;
using Akka.Configuration;
using Akka.Event;
using Microsoft.Extensions.Logging.Abstractions;
using AkkaCluster = Akka.Cluster.Cluster;

namespace ActorDist.Dashboard;

/// <summary>Gathers the dashboard's data and serves pbm on one member. It stops with the actor system.</summary>
public sealed class ClusterDashboard : IExtension
{
    /// <summary>In a larger cluster, the other members' reports list only their suspected peers.</summary>
    private const int MaxMembersWithAllPeers = 40;

    private readonly ClusterOverview _overview = new(ImmutableDictionary<string, int>.Empty, TimeProvider.System);
    private readonly AkkaCluster _cluster;
    private int _started;

    private ClusterDashboard(ActorSystem system) => _cluster = AkkaCluster.Get(system);

    /// <summary>The address for pbm clients, or null if pbm is not listening.</summary>
    public IPEndPoint? PbmEndPoint { get; private set; }

    /// <summary>Returns the dashboard of an actor system, or null if it was not started.</summary>
    public static ClusterDashboard? Find(ActorSystem system) => system.TryGetExtension<ClusterDashboard>(out var found) ? found : null;

    /// <summary>Starts it without Akka.Hosting. Otherwise, use <see cref="ClusterDashboardHosting.AddClusterDashboard"/>.</summary>
    /// <exception cref="ConfigurationException">The system does not use Akka.Cluster, the port is in use, or the token is blank.</exception>
    /// <exception cref="InvalidOperationException">It was already started.</exception>
    public static async Task<ClusterDashboard> StartAsync(ActorSystem system, ClusterDashboardOptions? options = null)
    {
        ArgumentNullException.ThrowIfNull(system);
        options ??= new ClusterDashboardOptions();
        if (!system.Settings.HasCluster)
            throw new ConfigurationException("The dashboard needs Akka.Cluster. Call WithClustering, or set akka.actor.provider = cluster.");
        if (options.PbmToken?.Trim() is "")
            throw new ConfigurationException("ClusterDashboardOptions.PbmToken is blank. Set a secret, or null to require none.");
        var dashboard = system.WithExtension<ClusterDashboard, Provider>();
        if (Interlocked.Exchange(ref dashboard._started, 1) == 1)
            throw new InvalidOperationException("The dashboard was already started. Add it once per actor system.");

        system.Settings.InjectTopLevelFallback($$"""
            akka.actor.serializers.actordist-overview = "{{typeof(OverviewSerializer).AssemblyQualifiedName}}"
            akka.actor.serialization-bindings { "{{typeof(OverviewProtocol.IOverviewMessage).AssemblyQualifiedName}}" = actordist-overview }
            """);
        dashboard._overview.Start(system, NameOf, report => report);
        if (options.PbmEnabled)
            await dashboard.StartPbmAsync(system, options);
        return dashboard;
    }

    /// <summary>The JSON body that the page polls.</summary>
    internal object Snapshot()
    {
        var (state, self) = (_cluster.State, NameOf(_cluster.SelfMember));
        var names = state.Members.Select(NameOf).ToHashSet(StringComparer.Ordinal);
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
            Nodes = _overview.Look().Where(entry => names.Contains(entry.Report.Node)).Select(entry => new
            {
                AgeMs = Math.Round(entry.Age.TotalMilliseconds),
                Report = names.Count <= MaxMembersWithAllPeers || string.Equals(entry.Report.Node, self, StringComparison.Ordinal)
                    ? entry.Report
                    : entry.Report.WithoutHealthyPeers(),
            }),
        };
    }

    private static string NameOf(Member member) => MemberNames.FromAddress(member.Address);

    private async Task StartPbmAsync(ActorSystem system, ClusterDashboardOptions options)
    {
        // The log and system palettes are left out: an application's log and settings may hold secrets.
        var cluster = new ClusterPalette { IsReadOnly = !options.AllowChanges };
        var host = CommandHosting.Start(
            system, "actordist-pbm", [new ActorPalette(), cluster, new ShardingPalette(), new PhiPalette(), .. options.Palettes]);
        var token = options.PbmToken is null ? null : Encoding.UTF8.GetBytes(options.PbmToken);
        var settings = new ListenerSettings
        {
            AcceptsToken = shown => token is null || CryptographicOperations.FixedTimeEquals(token, Encoding.UTF8.GetBytes(shown ?? "")),
        };
        var version = typeof(ClusterDashboard).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion;
        var identity = new CommandDoorIdentity(NameOf(_cluster.SelfMember), version.Split('+')[0], PbmNodes);
        var listener = await LoopbackListener.BindAsync(options.PbmPort);
        PbmEndPoint = (IPEndPoint)listener.EndPoint;
        var handler = new CommandDoor(settings, identity, _ => Task.FromResult(host), NullLogger<CommandDoor>.Instance);
        _ = LoopbackListener.RunAsync(listener, handler, system);
        system.Log.Info("pbm is listening. Try: pbm {0} cluster show", PbmEndPoint);
    }

    /// <summary>Other members are listed without a port, so that <c>pbm --all</c> reports them as not reached.</summary>
    private IReadOnlyList<CommandNode> PbmNodes() =>
    [
        .. _cluster.State.Members.Select(member => new CommandNode(
            NameOf(member), member.Address.ToString(), member.Address.Equals(_cluster.SelfAddress) ? $"{PbmEndPoint}" : "")),
    ];

    private sealed class Provider : ExtensionIdProvider<ClusterDashboard>
    {
        public override ClusterDashboard CreateExtension(ExtendedActorSystem system) => new(system);
    }
}
