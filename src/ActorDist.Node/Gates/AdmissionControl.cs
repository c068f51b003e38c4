using System.Collections.Concurrent;
using System.Diagnostics.Metrics;

namespace ActorDist.Node.Gates;

/// <summary>
/// Limits the client operations that run at once on this node. Each store has its own <see cref="AdmissionQueue"/>, so that registers
/// without a majority do not block the stores that are still available.
/// </summary>
internal sealed class AdmissionControl : IDisposable
{
    public const string Rejection = "The node is overloaded and did not start this attempt. Retry after a pause, with the same ID or key.";

    private static readonly TimeSpan TickInterval = TimeSpan.FromMilliseconds(10);

    private readonly ConcurrentDictionary<string, Store> _stores = new(StringComparer.Ordinal);
    private readonly Meter _meter = new("ActorDist.Admission");
    private readonly Counter<long> _rejected;
    private readonly Func<string, Store> _newStore;

    public AdmissionControl(AdmissionSettings settings, TimeProvider time, Func<bool> hasUnreachableMember)
    {
        _rejected = _meter.CreateCounter<long>("actordist.admission.rejected", "{operation}", "Client operations rejected because of overload");
        _newStore = name =>
        {
            // Prometheus sees no increase in the first sample of a series.
            _rejected.Add(0, new KeyValuePair<string, object?>("store", name));
            return new Store(new AdmissionQueue(settings.MaxRunning, settings.MaxWait), time, hasUnreachableMember);
        };
        IsEnabled = settings.IsEnabled;
    }

    private bool IsEnabled { get; }

    /// <summary>Returns a permit to dispose after the operation, or null if the operation is rejected.</summary>
    /// <param name="store">The name of the store's pbm palette.</param>
    /// <param name="cancellation">Leaves the queue when the caller has gone.</param>
    public async ValueTask<Permit?> EnterAsync(string store, CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        if (!IsEnabled)
            return new Permit(store: null, new AdmissionQueue.Operation());
        var (permit, isAdmitted) = (_stores.GetOrAdd(store, _newStore).Arrive(), false);
        try
        {
            isAdmitted = await permit.Admitted.WaitAsync(cancellation);
            return isAdmitted ? permit : null;
        }
        finally
        {
            if (!isAdmitted)
            {
                permit.Abandon();
                _rejected.Add(1, new KeyValuePair<string, object?>("store", store));
            }
        }
    }

    public void Dispose() => _meter.Dispose();

    internal sealed class Permit(Store? store, AdmissionQueue.Operation operation) : IDisposable
    {
        public Task<bool> Admitted => operation.Admitted.Task;

        /// <inheritdoc cref="AdmissionQueue.Abandon"/>
        public void Abandon() => store?.Abandon(operation);

        public void Dispose() => store?.Finish(operation);
    }

    /// <summary>Gives a queue its lock and its clock. It ticks only while operations wait.</summary>
    internal sealed class Store(AdmissionQueue queue, TimeProvider time, Func<bool> hasUnreachableMember)
    {
        private readonly Lock _lock = new();
        private readonly long _created = time.GetTimestamp();
        private ITimer? _ticks;

        private TimeSpan Now => time.GetElapsedTime(_created);

        public Permit Arrive()
        {
            lock (_lock)
            {
                var permit = new Permit(this, queue.Arrive(Now));
                if (queue.HasWaiters)
                    _ticks ??= time.CreateTimer(_ => Tick(), state: null, TimeSpan.Zero, TickInterval);
                return permit;
            }
        }

        public void Finish(AdmissionQueue.Operation operation)
        {
            lock (_lock)
                queue.Finish(operation, Now);
        }

        public void Abandon(AdmissionQueue.Operation operation)
        {
            lock (_lock)
                queue.Abandon(operation, Now);
        }

        private void Tick()
        {
            var isUnreachable = hasUnreachableMember();
            lock (_lock)
            {
                queue.Tick(Now, isUnreachable);
                if (queue.HasWaiters)
                    return;
                _ticks?.Dispose();
                _ticks = null;
            }
        }
    }
}
