using System.Diagnostics;

namespace ActorDist.Bench.Registers.Loads;

/// <summary>Measures closed-loop clients, which each start an operation when their previous one ends.</summary>
/// <param name="system">The system, started.</param>
/// <param name="keys">How many keys there are.</param>
/// <param name="idempotency">Whether puts carry idempotency keys.</param>
internal sealed class ClosedLoop(ISystemUnderTest system, int keys, Idempotency idempotency = Idempotency.Default)
{
    /// <summary>Lets clients work for a warm-up and a window.</summary>
    /// <param name="clients">The number of clients.</param>
    /// <param name="hotKey">The key that they increment.</param>
    /// <param name="choose">Picks a client's next operation.</param>
    /// <param name="warmUp">How long they work before anything counts.</param>
    /// <param name="window">How long they are measured.</param>
    /// <param name="cancellation">Cancels the run.</param>
    /// <returns>The combined measurements.</returns>
    public Task<LoadMeter> RunAsync(
        int clients,
        string hotKey,
        Func<BenchClient, OperationKind> choose,
        TimeSpan warmUp,
        TimeSpan window,
        CancellationToken cancellation) => new MeteredClients(system.Members, clients).RunAsync(
        warmUp,
        window,
        (number, meter, to, bound) =>
            WorkAsync(new BenchClient(number, EndpointsFor(clients), keys, hotKey, idempotency), choose, meter, to, bound),
        cancellation);

    /// <summary>One client measures latency, which a forwarding hop decides. So it calls all members in turn, on every system.</summary>
    private IReadOnlyList<IRegisterEndpoint> EndpointsFor(int clients) =>
        clients == 1 ? [.. system.Members.Select(member => member.Endpoint)] : system.Endpoints;

    private static async Task<LoadMeter> WorkAsync(
        BenchClient client, Func<BenchClient, OperationKind> choose, LoadMeter meter, long to, CancellationTokenSource bound)
    {
        try
        {
            var began = Stopwatch.GetTimestamp();
            while (began < to && !bound.IsCancellationRequested)
            {
                var reply = await client.DoAsync(choose(client), bound.Token);
                var ended = Stopwatch.GetTimestamp();
                meter.Record(began, ended, reply);
                began = ended;
            }

            return meter;
        }
        catch
        {
            // A wrong answer aborts the run, so stop the other clients.
            await bound.CancelAsync();
            throw;
        }
    }
}
