using System.Text;
using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Loads;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;

namespace ActorDist.Bench.Transactions;

/// <summary>Runs the transaction workloads on one system, calling its members round-robin.</summary>
internal sealed class TransactionRun(ISystemUnderTest system, LoadOptions options, IProgress<string> progress)
    : IWorkloadRun<TransactionWorkload>, IDisposable
{
    private static readonly string Value = new('v', BenchKeys.ValueBytes);

    private readonly ITransactionEndpoint[] _endpoints = [.. system.Members.Select(member => string.Equals(system.Name, SystemNames.Etcd, StringComparison.Ordinal)
        ? (ITransactionEndpoint)new EtcdTransactionEndpoint(member.Address)
        : new NodeTransactionEndpoint(member.Address))];

    /// <summary>Ages the keys, and lets all kinds of transactions warm the processes up.</summary>
    public async Task PrepareAsync(CancellationToken cancellation)
    {
        await Aging.AgeKeysAsync(system, options.Keys, progress, cancellation);
        progress.Report($"warming up for {options.WarmUp.TotalSeconds:0} s");
        var kinds = Enum.GetValues<TransactionKind>();
        foreach (var kind in kinds)
        {
            var workload = new TransactionWorkload(kind, Keys: 2, BenchWorkload.MostClients);
            await RunAsync(workload, Hot(workload.Keys), options.WarmUp / kinds.Length, TimeSpan.Zero, cancellation);
        }
    }

    /// <summary>Measures one workload.</summary>
    /// <exception cref="ClusterException">An increment was lost or applied twice.</exception>
    public Task<Measurement> MeasureAsync(TransactionWorkload workload, TimeSpan warmUp, CancellationToken cancellation)
    {
        progress.Report(workload.Title);
        return Measurement.TakeAsync(system.Members, () => RunWindowAsync(workload, warmUp, cancellation), options.Window, cancellation);
    }

    /// <inheritdoc/>
    public IReadOnlyList<TransactionWorkload> VariantsOf(TransactionWorkload workload) =>
        workload.Kind == TransactionKind.Write && system.Name is SystemNames.Etcd ? [workload, workload.Keyed()] : [workload];

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (var endpoint in _endpoints)
            endpoint.Dispose();
    }

    private async Task<LoadMeter> RunWindowAsync(TransactionWorkload workload, TimeSpan warmUp, CancellationToken cancellation)
    {
        var hot = Hot(workload.Keys);
        if (workload.Kind != TransactionKind.Add)
            return await RunAsync(workload, hot, warmUp, options.Window, cancellation);

        var aging = await Aging.AgeCounterAsync(() => _endpoints[0].AddAsync(hot, cancellation));
        var meter = await RunAsync(workload, hot, warmUp, options.Window, cancellation);
        meter.Add(aging);
        foreach (var key in hot)
            await HotCounter.VerifyAsync(system, key, meter.Done, meter.Unknown, cancellation);
        return meter;
    }

    private Task<LoadMeter> RunAsync(
        TransactionWorkload workload, string[] hot, TimeSpan warmUp, TimeSpan window, CancellationToken cancellation) =>
        new MeteredClients(system.Members, workload.Clients).RunAsync(warmUp, window, MeteredClients.OneAfterAnother(async (number, done, bound) =>
        {
            var endpoint = _endpoints[(number + done) % _endpoints.Length];
            var keys = workload.Kind == TransactionKind.Add ? hot : Some(workload.Keys);
            var reply = await (workload.Kind switch
            {
                TransactionKind.Write when workload.IsKeyed => endpoint.WriteKeyedAsync(keys, Value, bound),
                TransactionKind.Write => endpoint.WriteAsync(keys, Value, bound),
                TransactionKind.Add => endpoint.AddAsync(keys, bound),
                _ => endpoint.ReadAsync(keys, bound),
            });
            if (workload.Kind == TransactionKind.Read && reply is { Outcome: OperationOutcome.Ok, Value: not { Length: BenchKeys.ValueBytes } })
                throw new ClusterException($"A wrong answer: {keys[^1]} was written with {BenchKeys.ValueBytes} bytes and read as '{Encoding.UTF8.GetString((reply.Value ?? default).Span)}'.");
            return reply;
        }), cancellation);

    private static string[] Hot(int keys) => [.. Enumerable.Range(0, keys).Select(_ => $"counter-{Guid.NewGuid():N}")];

    private string[] Some(int count)
    {
        var first = Random.Shared.Next(options.Keys);
        return [.. Enumerable.Range(0, count).Select(i => BenchKeys.Name((first + (i * (options.Keys / count))) % options.Keys))];
    }
}
