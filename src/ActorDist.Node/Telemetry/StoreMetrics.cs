using System.Diagnostics.Metrics;
using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Quorum;

namespace ActorDist.Node.Telemetry;

/// <summary>This node's quorum store and CRDT metrics.</summary>
internal sealed class StoreMetrics : IDisposable
{
    private readonly Meter _meter = new("ActorDist.Stores");

    /// <summary>Creates the instruments for the node with the given name.</summary>
    public StoreMetrics(IServiceProvider services, string name, ILogger<StoreMetrics> log)
    {
        var quorum = new LastKnown<QuorumReport>(
            async () => (await services.GetRequiredService<IQuorumReplicas>().SurveyAsync()).First(report => string.Equals(report.Node, name, StringComparison.Ordinal)), log);
        var objects = new LastKnown<IReadOnlyList<CrdtName>>(() => services.GetRequiredService<ICrdts>().ListAsync(CancellationToken.None), log);

        _meter.CreateObservableUpDownCounter(
            "actordist.quorum.hints",
            () => Of(quorum, report => report.Hints.Select(hint => new Measurement<long>(hint.Value, new KeyValuePair<string, object?>("actordist.peer", hint.Key)))
                // Report an explicit 0, because Prometheus treats a missing series as unknown.
                .DefaultIfEmpty(new Measurement<long>(0, new KeyValuePair<string, object?>("actordist.peer", "")))),
            "{hint}",
            "Hints stored on this node for unreachable replicas");
        _meter.CreateObservableCounter(
            "actordist.quorum.repairs",
            () => Of<QuorumReport,
            long>(quorum, report => [new(report.Repairs)]),
            "{object}",
            "Objects sent to stale replicas by read repair");
        _meter.CreateObservableCounter(
            "actordist.quorum.exchanged",
            () => Of<QuorumReport,
            long>(quorum, report => [new(report.Exchanged)]),
            "{object}",
            "Objects received through anti-entropy");
        _meter.CreateObservableUpDownCounter(
            "actordist.crdt.objects",
            () => Of(objects, all => all.CountBy(one => one.Type.Name, StringComparer.Ordinal)
                .Select(type => new Measurement<int>(type.Value, new KeyValuePair<string, object?>("actordist.crdt.type", type.Key)))
                .DefaultIfEmpty(new Measurement<int>(0, new KeyValuePair<string, object?>("actordist.crdt.type", "")))),
            "{object}",
            "CRDTs on this node, by type");
    }

    /// <inheritdoc />
    public void Dispose() => _meter.Dispose();

    private static IEnumerable<Measurement<TNumber>> Of<T, TNumber>(LastKnown<T> known, Func<T, IEnumerable<Measurement<TNumber>>> measure)
        where T : class
        where TNumber : struct => known.Value is { } value ? measure(value) : [];
}
