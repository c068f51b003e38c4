using ActorDist.Harness.Clients;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Timelines;

/// <summary>What the nodes of an application have reported.</summary>
/// <param name="Reports">The last report of each process that has not ended.</param>
/// <param name="Shards">Each shard that has ever run, by REGION/ID.</param>
internal sealed record AppReading(IReadOnlyList<HeardReport> Reports, IReadOnlyDictionary<string, ShardHome> Shards)
{
    /// <summary>The last known node of each shard.</summary>
    public Dictionary<string, string> Owners => Shards.ToDictionary(shard => shard.Key, shard => shard.Value.Node, StringComparer.Ordinal);
}

/// <summary>A report, and the time at which the process made it.</summary>
internal sealed record HeardReport(ProcessIdentity Process, AppReport Report, DateTimeOffset At)
{
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(4);

    public bool IsFreshAt(DateTimeOffset now) => now - At < MaxAge;
}

/// <summary>The last node that ran a shard. The shard is gone if that node has since made a report without it.</summary>
internal sealed record ShardHome(string Node, bool IsGone);
