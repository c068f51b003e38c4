using System.Diagnostics.Metrics;
using ActorDist.Management.AkkaBindings;
using ActorDist.Management.Problems;
using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Sharding;
using AkkaCluster = Akka.Cluster.Cluster;

namespace ActorDist.Management.Telemetry;

/// <summary>The metrics of one member of an application. They are read on each scrape, without a message.</summary>
internal sealed class ApplicationMetrics(ActorSystem system, ProblemWatch watch)
{
    public const string MeterName = "ActorDist.Management";

    private readonly BoundedTally _shards = new();
    private readonly BoundedTally _entities = new();

    private ClusterEvent.CurrentClusterState? State => system.TryGetExtension<AkkaCluster>(out var cluster) ? cluster.State : null;

    public void AddTo(Meter meter)
    {
        var statistics = watch.Statistics;
        meter.CreateObservableGauge("actordist.problems", By("actordist.check", Problems), "{problem}", "Problems on this node");
        meter.CreateObservableGauge(
            "actordist.cluster.members", By("actordist.member.status", Members), "{member}", "Members, according to this node's gossip");
        meter.CreateObservableGauge(
            "actordist.cluster.unreachable", () => State?.Unreachable.Count ?? 0, "{member}", "Members that some member cannot reach");
        meter.CreateObservableGauge("actordist.shards.hosted", By("actordist.region", Shards), "{shard}", "Shards that run on this node");
        meter.CreateObservableGauge("actordist.entities", By("actordist.region", Entities), "{entity}", "Entities that run on this node");
        meter.CreateObservableGauge(
            "actordist.mailbox.longest",
            By("actordist.actor.type", statistics.LongestMailboxes.Read),
            "{message}",
            "The longest mailbox among the actors of a type");
        meter.CreateObservableCounter(
            "actordist.restarts",
            By("error.type", statistics.Restarts.Read),
            "{restart}",
            "Failures for which a supervisor on this node restarted or stopped an actor");
        meter.CreateObservableCounter(
            "actordist.dead_letters",
            By("actordist.message.type", statistics.DeadLetters.Read),
            "{message}",
            "Messages that were not delivered to an actor on this node");
    }

    private static Func<IEnumerable<Measurement<long>>> By(string label, Func<IEnumerable<KeyValuePair<string, long>>> read) =>
        () => read().Select(each => new Measurement<long>(each.Value, new KeyValuePair<string, object?>(label, each.Key)));

    private IEnumerable<KeyValuePair<string, long>> Problems()
    {
        var problems = watch.AllProblems.ToLookup(problem => problem.Check, StringComparer.Ordinal);
        return ProblemChecks.All.Select(check => KeyValuePair.Create(check, problems[check].LongCount()));
    }

    private IEnumerable<KeyValuePair<string, long>> Members()
    {
        var members = (State?.Members ?? []).ToLookup(member => member.Status);
        return Enum.GetValues<MemberStatus>().Where(status => status is not MemberStatus.Removed)
            .Select(status => KeyValuePair.Create(status.ToString().ToLowerInvariant(), members[status].LongCount()));
    }

    private KeyValuePair<string, long>[] Shards() => ByRegion(_shards, (regions, type) => regions.RunningShards(type).LongCount());

    private KeyValuePair<string, long>[] Entities() => ByRegion(_entities, (regions, type) => regions.CountEntities(type));

    private KeyValuePair<string, long>[] ByRegion(BoundedTally tally, Func<LocalRegions, string, long> count)
    {
        // A scrape must not load the extension, because that rebuilds the configuration of a system that may be starting.
        if (system.TryGetExtension<ClusterSharding>(out var sharding))
        {
            var regions = LocalRegions.Of(system);
            var counts = sharding.ShardTypeNames.Select(type => KeyValuePair.Create(type, count(regions, type)));
            tally.Replace(counts, (sum, each) => sum + each);
        }

        return tally.Read();
    }
}
