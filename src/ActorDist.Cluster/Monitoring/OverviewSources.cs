namespace ActorDist.Cluster.Monitoring;

/// <summary>Metrics that higher layers supply for the node report.</summary>
/// <param name="RequestsUnderWay">Scaling requests submitted here and not answered yet.</param>
/// <param name="RequestsAnswered">Scaling requests answered here.</param>
internal sealed record OverviewSources(Func<long> RequestsUnderWay, Func<long> RequestsAnswered)
{
    /// <summary>The configured number of shards for each entity type.</summary>
    public IReadOnlyDictionary<string, int> ShardCounts { get; init; } = new Dictionary<string, int>(StringComparer.Ordinal);
}
