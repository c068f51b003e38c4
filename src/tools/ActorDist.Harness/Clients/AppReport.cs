using ActorDist.Management.Problems;

namespace ActorDist.Harness.Clients;

/// <summary>The regions, shards and singletons that one node of an application runs.</summary>
internal sealed record AppReport(
    string Node, IReadOnlyList<string> Regions, IReadOnlyList<AppReport.Hosted> Shards, IReadOnlyList<AppReport.Singleton> Singletons)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(1);

    /// <summary>Null if the node does not search for problems.</summary>
    public IReadOnlyList<Problem>? Problems { get; init; }

    /// <summary>How long before its answer the node made the report.</summary>
    public TimeSpan Age { get; private init; }

    public bool RunsCoordinator =>
        Singletons.Any(singleton => singleton.IsRunning && singleton.Path.EndsWith("Coordinator", StringComparison.Ordinal));

    /// <summary>The shards of all regions, each named REGION/ID.</summary>
    public RegionView AllShards() => new(Node, [.. Shards.Select(shard => new ShardView($"{shard.Type}/{shard.Shard}", shard.Entities))]);

    /// <summary>Null if the node does not answer, or has no report yet.</summary>
    public static async Task<AppReport?> ReadAsync(Uri node, CancellationToken cancellation)
    {
        var at = new Uri(node, "cluster/overview");
        var reply = await NodeHttp.SendAsync(HttpMethod.Get, at, body: null, Timeout, cancellation);
        var entry = reply.IsDone ? reply.Read<Overview>(at).Nodes.SingleOrDefault() : null;
        return entry is null ? null : entry.Report with { Age = TimeSpan.FromMilliseconds(entry.AgeMs) };
    }

    public sealed record Hosted(string Type, string Shard, int Entities);

    public sealed record Singleton(string Path, bool IsRunning);

    private sealed record Overview(IReadOnlyList<Entry> Nodes);

    private sealed record Entry(AppReport Report, double AgeMs);
}
