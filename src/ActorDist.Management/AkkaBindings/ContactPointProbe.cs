using System.Net.Http.Json;
using System.Reflection;
using System.Text.Json;
using Akka.Actor;
using Akka.Discovery;
using Akka.Event;
using static Akka.Discovery.ServiceDiscovery;

namespace ActorDist.Management.AkkaBindings;

/// <summary>
/// Asks the contact points of Akka.Management's Cluster Bootstrap for their clusters, as a starting node does. Bootstrap's settings are
/// internal, and applications need not have its package, so they are read by reflection.
/// </summary>
internal sealed class ContactPointProbe(ActorSystem system, object bootstrap)
{
    private const BindingFlags Members = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;
    private const int MaxAnswerBytes = 1024 * 1024;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(3);

    private bool _hasWarned;

    /// <summary>Null unless the system has loaded Cluster Bootstrap.</summary>
    public static ContactPointProbe? Of(ActorSystem system)
    {
        if (!system.Settings.Config.HasPath("akka.management.cluster.bootstrap"))
            return null;
        var type = Type.GetType("Akka.Management.Cluster.Bootstrap.ClusterBootstrap, Akka.Management");
        return type is not null && system.TryGetExtension(type, out var bootstrap) ? new ContactPointProbe(system, bootstrap) : null;
    }

    /// <summary>The Akka addresses of the contact points that are in a cluster without any of these members.</summary>
    public async Task<Address[]> FindOutsidersAsync(IReadOnlySet<Address> members)
    {
        Uri[] contactPoints;
        try
        {
            contactPoints = await DiscoverAsync();
        }
        catch (Exception e)
        {
            // A discovery plugin may throw anything, and its outage must not hide the node's other problems.
            if (!_hasWarned)
                system.Log.Warning(e, "The search for a second cluster cannot discover the contact points of Cluster Bootstrap.");
            _hasWarned = true;
            return [];
        }

        _hasWarned = false;
        using var http = new HttpClient { Timeout = Timeout, MaxResponseContentBufferSize = MaxAnswerBytes };
        var views = await Task.WhenAll(contactPoints.Select(contactPoint => AskAsync(http, contactPoint)));
        return [.. views.Select(view => OutsiderOf(view, members)).OfType<Address>().Distinct()];
    }

    /// <summary>Null if the contact point is stopping, or is something else.</summary>
    private static async Task<View?> AskAsync(HttpClient http, Uri contactPoint)
    {
        try
        {
            return await http.GetFromJsonAsync<View>(contactPoint);
        }
        catch (Exception e) when (e is HttpRequestException or IOException or OperationCanceledException or JsonException)
        {
            return null;
        }
    }

    private static object? Property(object? owner, string name) =>
        owner?.GetType().InvokeMember(name, Members | BindingFlags.GetProperty, binder: null, owner, args: null, culture: null);

    private Address? OutsiderOf(View? view, IReadOnlySet<Address> members)
    {
        if (view is not { SelfNode: { } self, Nodes: [_, ..] nodes } || !string.Equals(self.System, system.Name, StringComparison.Ordinal))
            return null;
        var cluster = nodes.Select(member => member.Node).Append(self).Select(node => node?.ToAddress()).OfType<Address>();
        return members.Overlaps(cluster) ? null : self.ToAddress();
    }

    private async Task<Uri[]> DiscoverAsync()
    {
        var discovery = (Lazy<ServiceDiscovery>)Property(bootstrap, "Discovery")!;
        var selfContactPoint = (Task<Uri>)Property(bootstrap, "SelfContactPoint")!;
        var hasStarted = discovery.IsValueCreated && selfContactPoint.IsCompletedSuccessfully;
        if (!hasStarted)
            return [];
        var self = await selfContactPoint;
        var settings = Property(bootstrap, "Settings");
        var search = Property(settings, "ContactPointDiscovery")!;
        var service = (string?)search.GetType().GetMethod("EffectiveName")!.Invoke(search, [system]);
        var lookup = new Lookup(service, (string?)Property(search, "PortName"), (string?)Property(search, "Protocol"));
        var targets = (await discovery.Value.Lookup(lookup, Timeout).WaitAsync(Timeout)).Addresses;

        // Without a port name, discovery may return every port of a host.
        var contact = Property(settings, "ContactPoint");
        var usualPort = (int?)Property(contact, "FallbackPort") ?? self.Port;
        var takesAllPorts = !string.IsNullOrEmpty(lookup.PortName) || Property(contact, "FilterOnFallbackPort") is false;
        var basePath = $"{Property(settings, "ManagementBasePath")}".Trim('/');
        var path = $"{basePath}/bootstrap/seed-nodes";
        return [.. targets.GroupBy(target => target.Host, StringComparer.Ordinal).SelectMany(ManagementPorts).Select(UriOf).Distinct()];

        IEnumerable<ResolvedTarget> ManagementPorts(IEnumerable<ResolvedTarget> host) =>
            takesAllPorts || host.Count() == 1 ? host : host.Where(target => (target.Port ?? usualPort) == usualPort);

        Uri UriOf(ResolvedTarget target) =>
            new UriBuilder(self.Scheme, target.Address?.ToString() ?? target.Host, target.Port ?? usualPort, path).Uri;
    }

    private sealed record View(NodeAddress? SelfNode, ViewMember[]? Nodes);

    private sealed record ViewMember(NodeAddress? Node);

    private sealed record NodeAddress(string Protocol, string System, string? Host, int? Port)
    {
        public Address ToAddress() => new(Protocol, System, Host, Port);
    }
}
