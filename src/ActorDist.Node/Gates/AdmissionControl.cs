using System.Collections.Concurrent;
using System.Diagnostics.Metrics;

namespace ActorDist.Node.Gates;

/// <summary>
/// Limits the client operations that run at once on this node. Others wait in order for a bounded time, and are then rejected. Each store
/// has its own limit, so that registers without a majority do not block the stores that are still available.
/// </summary>
internal sealed class AdmissionControl : IDisposable
{
    public const string Rejection = "The node is overloaded and did not start this attempt. Retry after a pause, with the same ID or key.";

    /// <summary>A slower operation is waiting for a failover or a quorum. It uses no CPU, and must not keep the others out.</summary>
    public static readonly TimeSpan MaxHold = TimeSpan.FromSeconds(2);

    /// <summary>A queue absorbs a burst, but under a lasting overload it only delays every answer. So the wait shrinks after a drop.</summary>
    private const int OverloadDivisor = 10;

    private static readonly TimeSpan OverloadLasts = TimeSpan.FromSeconds(1);

    private readonly ConcurrentDictionary<string, Store> _stores = new(StringComparer.Ordinal);
    private readonly Meter _meter = new("ActorDist.Admission");
    private readonly Counter<long> _rejected;
    private readonly AdmissionSettings _settings;
    private readonly TimeProvider _time;

    public AdmissionControl(AdmissionSettings settings, TimeProvider time)
    {
        (_settings, _time) = (settings, time);
        _rejected = _meter.CreateCounter<long>("actordist.admission.rejected", "{operation}", "Client operations rejected because of overload");
    }

    /// <summary>Returns a permit to dispose after the operation, or null if the operation is rejected.</summary>
    /// <param name="store">The name of the store's pbm palette.</param>
    /// <param name="cancellation">Leaves the queue when the caller has gone.</param>
    public async ValueTask<Permit?> EnterAsync(string store, CancellationToken cancellation)
    {
        var places = _stores.GetOrAdd(store, static (_, settings) => new(settings.IsEnabled ? settings.MaxRunning : int.MaxValue), _settings);
        var isOverloaded = places.LastDrop != 0 && _time.GetElapsedTime(places.LastDrop) < OverloadLasts;
        Permit? permit = null;
        try
        {
            if (await places.WaitAsync(_settings.MaxWait / (isOverloaded ? OverloadDivisor : 1), cancellation))
                permit = new Permit(places, _time);
            return permit;
        }
        finally
        {
            if (permit is null)
            {
                places.LastDrop = _time.GetTimestamp();
                _rejected.Add(1, new KeyValuePair<string, object?>("store", store));
            }
        }
    }

    public void Dispose() => _meter.Dispose();

    internal sealed class Permit : IDisposable
    {
        private readonly TimeProvider _time;
        private readonly long _began;
        private readonly ITimer _expiry;
        private Store? _store;

        public Permit(Store store, TimeProvider time)
        {
            (_store, _time, _began) = (store, time, time.GetTimestamp());
            _expiry = time.CreateTimer(static permit => ((Permit)permit!).Release(), this, MaxHold, Timeout.InfiniteTimeSpan);
        }

        /// <summary>
        /// For an operation whose caller has gone. The store still finishes it, unobserved, so it keeps its place for as long as
        /// operations usually take. Waiting for <see cref="MaxHold"/> would let a few impatient clients take all places.
        /// </summary>
        public void Abandon()
        {
            if (_store?.UsualHold - _time.GetElapsedTime(_began) is { } left)
                _expiry.Change(left > TimeSpan.Zero ? left : TimeSpan.Zero, Timeout.InfiniteTimeSpan);
        }

        public void Dispose()
        {
            _expiry.Dispose();
            if (_store is { } store)
                store.UsualHold += (_time.GetElapsedTime(_began) - store.UsualHold) / 8;
            Release();
        }

        private void Release() => Interlocked.Exchange(ref _store, null)?.Release();
    }

    internal sealed class Store(int places) : SemaphoreSlim(places)
    {
        /// <summary>A moving average. A lost update does no harm.</summary>
        public TimeSpan UsualHold { get; set; }

        /// <summary>When an operation last left the queue without a permit.</summary>
        public long LastDrop { get; set; }
    }
}
