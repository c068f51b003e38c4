using System.Globalization;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;

namespace ActorDist.Bench.Registers.Loads;

/// <summary>Writes keys one after the other, each once, by as many clients as the busiest workload has.</summary>
internal static class KeyLoader
{
    private const int Attempts = 10;
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(200);

    /// <summary>Writes the keys starting at <paramref name="first"/>, and waits until all are acknowledged.</summary>
    /// <returns>The number of retries.</returns>
    /// <exception cref="ClusterException">All attempts to write a key failed.</exception>
    public static Task<long> LoadAsync(ISystemUnderTest system, int first, int count, CancellationToken cancellation) => LoadAsync(
        first,
        count,
        number =>
        {
            var client = new BenchClient(number, system.Endpoints, count, "");
            return key => client.PutAsync(key, cancellation);
        },
        cancellation);

    /// <summary>Loads any numbered items. <paramref name="clientOf"/> creates each client's write function.</summary>
    public static async Task<long> LoadAsync(int first, int count, Func<int, Func<int, Task<EndpointReply>>> clientOf, CancellationToken cancellation)
    {
        var next = first - 1;
        long repeated = 0;
        await Task.WhenAll(Enumerable.Range(0, BenchWorkload.MostClients).Select(number => Task.Run(
            async () =>
            {
                var client = clientOf(number);
                for (var key = Interlocked.Increment(ref next); key < first + count; key = Interlocked.Increment(ref next))
                {
                    var again = await PutAsync(client, key, cancellation);
                    Interlocked.Add(ref repeated, again);
                }
            },
            cancellation)));
        return repeated;
    }

    private static async Task<int> PutAsync(Func<int, Task<EndpointReply>> client, int key, CancellationToken cancellation)
    {
        string? error = null;
        for (var attempt = 0; attempt < Attempts; attempt++)
        {
            var reply = await client(key);
            if (reply.Outcome == OperationOutcome.Ok)
                return attempt;
            error = reply.Error;
            await Task.Delay(Pause, cancellation);
        }

        throw new ClusterException(string.Create(
            CultureInfo.InvariantCulture, $"{BenchKeys.Name(key)} was not acknowledged in {Attempts} attempts: {error}"));
    }
}
