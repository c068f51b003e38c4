using System.Diagnostics;

namespace ActorDist.Bench.Registers.Loads;

/// <summary>
/// Writes registers until they are old. A register holds its first twelve idempotency records inline, so its early writes can be cheaper
/// than all later ones.
/// </summary>
internal static class Aging
{
    /// <summary>The writes that each register gets before it is measured.</summary>
    public const int Writes = 13;

    /// <summary>Creates and ages the shared keys, with idempotency keys on every system.</summary>
    public static async Task AgeKeysAsync(ISystemUnderTest system, int keys, IProgress<string> progress, CancellationToken cancellation)
    {
        for (var pass = 1; pass <= Writes; pass++)
        {
            progress.Report($"aging {keys:N0} keys, write {pass} of {Writes}");
            await KeyLoader.LoadAsync(0, keys, WriterOf, cancellation);
        }

        Func<int, Task<EndpointReply>> WriterOf(int number)
        {
            var client = new BenchClient(number, system.Endpoints, keys, hotKey: "", Idempotency.Keyed);
            return key => client.PutAsync(key, cancellation);
        }
    }

    /// <summary>Ages a counter. The returned meter counts the outcomes for the counter's check, and has an empty window.</summary>
    public static async Task<LoadMeter> AgeCounterAsync(Func<Task<EndpointReply>> increment)
    {
        var meter = new LoadMeter(from: 0, to: 0);
        for (var write = 0; write < Writes; write++)
        {
            var began = Stopwatch.GetTimestamp();
            var reply = await increment();
            meter.Record(began, Stopwatch.GetTimestamp(), reply);
        }

        return meter;
    }
}
