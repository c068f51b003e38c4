using System.Collections.Immutable;
using ActorDist.Management.Timelines;

namespace ActorDist.Lab.Timelines;

/// <summary>Follows an application's shards from one set of reports to the next. No I/O and no clock.</summary>
internal sealed class AppShards
{
    public ImmutableDictionary<string, ShardHome> Homes { get; private set; } =
        ImmutableDictionary.Create<string, ShardHome>(StringComparer.Ordinal);

    /// <summary>Returns the changes as events. The shards of a node without a report stay where they were.</summary>
    public List<EventLine> Update(IReadOnlyList<HeardReport> members, DateTimeOffset now, string? coordinator)
    {
        var changes = new List<EventLine>();
        var hosts = members.SelectMany(member => member.Report.AllShards().Shards.Select(shard => (shard.ShardId, member.Report.Node)))
            .ToLookup(each => each.ShardId, each => each.Node, StringComparer.Ordinal);
        foreach (var shard in hosts)
        {
            // During a hand-off, the old owner's report may still list the shard.
            var before = Homes.GetValueOrDefault(shard.Key);
            if (before is { IsGone: false } && shard.Contains(before.Node, StringComparer.Ordinal))
                continue;

            var owner = shard.First();
            Homes = Homes.SetItem(shard.Key, new ShardHome(owner, IsGone: false));

            // A shard's first start is no move.
            var from = before?.Node ?? owner;
            changes.Add(new EventLine(now, coordinator ?? owner, "shard-seen", Timeline.Region + shard.Key, from, owner));
        }

        var reporting = members.Select(member => member.Report.Node).ToHashSet(StringComparer.Ordinal);
        foreach (var (shard, home) in Homes.Where(each => !each.Value.IsGone && !hosts.Contains(each.Key)))
        {
            if (!reporting.Contains(home.Node))
                continue;

            Homes = Homes.SetItem(shard, home with { IsGone = true });
            changes.Add(new EventLine(now, home.Node, Timeline.ShardGone, Timeline.Region + shard));
        }

        return changes;
    }
}
