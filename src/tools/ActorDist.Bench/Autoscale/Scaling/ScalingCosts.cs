using ActorDist.Bench.Registers.Loads;

namespace ActorDist.Bench.Autoscale.Scaling;

/// <summary>
/// The costs of one client's windows on one system. Operations and bytes are totals, because a median would leave out the rare window
/// with a compaction or a checkpoint.
/// </summary>
internal sealed class ScalingCosts
{
    private readonly List<double> _busiest = [];
    private long _requests;
    private long _bytes;
    private double? _operations = 0;

    /// <summary>Operations of the store, including retries and convergence. Null if the system does not count them.</summary>
    public double? OperationsPerRequest => PerRequest(_operations);

    public double? DiskBytesPerRequest => PerRequest(_bytes);

    /// <summary>The median of the windows. See <see cref="BusiestMember"/>.</summary>
    public double? BusiestCpuMicros => _busiest is [] ? null : Measurement.Median(_busiest);

    public void Add(long requests, double? operations, long diskBytes, double? busiestCpuMicros)
    {
        _requests += requests;
        _operations += operations;
        _bytes += diskBytes;
        if (busiestCpuMicros is { } micros)
            _busiest.Add(micros);
    }

    private double? PerRequest(double? total) => _requests == 0 ? null : total / _requests;
}
