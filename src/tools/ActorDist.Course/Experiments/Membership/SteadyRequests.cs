using System.Diagnostics;
using System.Runtime.CompilerServices;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Requests;

namespace ActorDist.Course.Experiments.Membership;

/// <summary>Sends the given requests at a steady rate until stopped.</summary>
internal sealed class SteadyRequests(RequestFlow flow, IReadOnlyList<ScalingRequest> requests)
{
    private static readonly TimeSpan Gap = TimeSpan.FromMilliseconds(10);
    private int _sent;

    /// <summary>The requests sent so far.</summary>
    public IReadOnlyList<ScalingRequest> Sent => [.. requests.Take(_sent)];

    /// <summary>Sends until told to stop.</summary>
    /// <param name="stop">Stops sending and waits for requests in flight.</param>
    /// <param name="cancellation">Aborts immediately.</param>
    public Task RunAsync(CancellationToken stop, CancellationToken cancellation) => flow.SendAsync(PacedAsync(stop, cancellation), cancellation);

    private async IAsyncEnumerable<ScalingRequest> PacedAsync(CancellationToken stop, [EnumeratorCancellation] CancellationToken cancellation)
    {
        var clock = Stopwatch.StartNew();
        while (_sent < requests.Count && !stop.IsCancellationRequested)
        {
            yield return requests[_sent++];
            var ahead = (_sent * Gap) - clock.Elapsed;
            if (ahead > TimeSpan.Zero)
                await Task.Delay(ahead, cancellation);
        }
    }
}
