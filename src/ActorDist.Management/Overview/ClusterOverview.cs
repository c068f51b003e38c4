using System.Collections.Immutable;
using ActorDist.Management.Overview.Gossip;
using ActorDist.Management.Problems;
using Akka.Actor;
using Akka.Cluster;

namespace ActorDist.Management.Overview;

/// <summary>Caches each node's latest report. The nodes are polled only while the overview has readers.</summary>
internal sealed class ClusterOverview(IReadOnlyDictionary<string, int> shardCounts, TimeProvider time)
{
    /// <summary>Polling stops after this long without a read.</summary>
    private static readonly TimeSpan Attention = TimeSpan.FromSeconds(10);

    private ImmutableSortedDictionary<string, (NodeReport Report, long At)> _reports =
        ImmutableSortedDictionary.Create<string, (NodeReport, long)>(StringComparer.Ordinal);

    private long _lookedAt = long.MinValue;

    /// <summary>How many shards each entity type has, allocated or not.</summary>
    public IReadOnlyDictionary<string, int> ShardCounts => shardCounts;

    internal bool IsWatched => Volatile.Read(ref _lookedAt) is var at and not long.MinValue && time.GetElapsedTime(at) < Attention;

    /// <summary>Returns each member's latest report and its age. Calling this keeps the 500 ms polling active.</summary>
    public IReadOnlyList<(NodeReport Report, TimeSpan Age)> Look()
    {
        Volatile.Write(ref _lookedAt, time.GetTimestamp());
        return [.. Volatile.Read(ref _reports).Values.Select(entry => (entry.Report, time.GetElapsedTime(entry.At)))];
    }

    /// <summary>Starts the actors that report on this member and gather the reports of all.</summary>
    /// <param name="system">Must have the <see cref="OverviewSerializer"/>.</param>
    /// <param name="nameOf">Gives each member a unique name.</param>
    /// <param name="extend">Adds the application's metrics to this member's report.</param>
    internal void Start(ActorSystem system, Func<Member, string> nameOf, Func<NodeReport, NodeReport> extend)
    {
        // Load the extension here and not later in an actor. Loading rebuilds the system's configuration, which must not race with the
        // application's start-up.
        Akka.Cluster.Sharding.ClusterSharding.Get(system);
        ProblemWatch.Of(system);
        system.ActorOf(NodeReporter.Props(nameOf, extend), NodeReporter.Name);
        system.ActorOf(ReportGatherer.Props(this, nameOf), "report-gatherer");
        system.ActorOf(GossipLog.Props(nameOf), GossipLog.Name);
    }

    internal string[] SingletonPaths() =>
        [.. _reports.Values.SelectMany(entry => entry.Report.Singletons).Select(each => each.Path).Distinct(StringComparer.Ordinal)];

    internal void Put(NodeReport report) =>
        Volatile.Write(ref _reports, _reports.SetItem(report.Node, (report, time.GetTimestamp())));

    /// <summary>Forgets all nodes but these.</summary>
    internal void Keep(IReadOnlyCollection<string> names) =>
        Volatile.Write(ref _reports, _reports.RemoveRange(_reports.Keys.Except(names, StringComparer.Ordinal)));
}
