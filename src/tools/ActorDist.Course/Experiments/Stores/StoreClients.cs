using System.Globalization;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Runs;
using ActorDist.Verification.Models.CasRegister;

namespace ActorDist.Course.Experiments.Stores;

/// <summary>Sequential clients that read a few registers and write unique values.</summary>
/// <param name="cluster">The cluster. Client i uses node i.</param>
/// <param name="store">The store under test.</param>
/// <param name="history">Records the operations.</param>
/// <param name="areMoving">Sends each operation to a random node instead.</param>
internal sealed class StoreClients(ExperimentCluster cluster, IRegisterStore store, StoreHistory history, bool areMoving)
{
    private const int Keys = 2;

    private int _lastValue;

    /// <summary>
    /// The pause between a client's operations. The default yields enough operations to find a violation, and few enough to check.
    /// </summary>
    public TimeSpan Think { get; init; } = TimeSpan.FromMilliseconds(60);

    /// <summary>Runs the clients until stopped, then waits for operations in flight.</summary>
    public Task RunAsync(CancellationToken stop) => Task.WhenAll(Enumerable.Range(0, history.Clients).Select(client => WorkAsync(client, stop)));

    private async Task WorkAsync(int client, CancellationToken stop)
    {
        var random = new Random((cluster.Seed * 31) + client);
        var process = client;
        while (!stop.IsCancellationRequested)
        {
            var key = string.Create(CultureInfo.InvariantCulture, $"{history.Store}-{cluster.Seed}-{random.Next(Keys)}");
            var node = cluster.Nodes[areMoving ? random.Next(cluster.Nodes.Count) : client % cluster.Nodes.Count].Name;
            var input = random.Next(3) == 0 ? CasRegisterInput.Write(Interlocked.Increment(ref _lastValue)) : CasRegisterInput.Read();
            (process, _, _) = await history.DoAsync(process, node, key, input, () => store.DoAsync(node, key, input));
            await Task.Delay(Think, CancellationToken.None);
        }
    }
}
