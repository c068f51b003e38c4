using System.Globalization;
using ActorDist.SystemTests.Page;
using Xunit;

namespace ActorDist.SystemTests.Machines;

/// <summary>
/// One of three machines with TLS loses its link and its name server again and again, while a client writes. ACTORDIST_TEST_RETURNS sets
/// how often.
/// </summary>
[FullTier]
public sealed class RepeatedReturnSpec : MachinesTest
{
    private const int Baseline = 5;
    private const string Stock = "/v1/crdts/bounded-counter/stock";

    private static readonly int Returns =
        int.Parse(Environment.GetEnvironmentVariable("ACTORDIST_TEST_RETURNS") ?? "10", CultureInfo.InvariantCulture);

    /// <summary>The threads of an ended actor system stay for some seconds, so the lowest of several measurements counts.</summary>
    private static readonly TimeSpan HeapInterval = TimeSpan.FromSeconds(4);

    [Fact]
    public async Task A_node_keeps_its_ports_its_rights_and_its_heap_size()
    {
        await DoAsync(MachineNetwork.Desk, ["actordist init --node n1=node1.example --node n2=node2.example --node n3=node3.example"]);
        foreach (var machine in Prepare(MachineNetwork.Names))
            machine.Start();
        await ReadyAsync(Machines);
        var process = Machines[2].Identity!.Value;
        await CurlAsync("n3", $"{Stock}?w=all", "-H", "Idempotency-Key: stock", "--json", $$"""{"act":"inc","by":{{Returns}}}""");
        using var stop = new CancellationTokenSource();
        var counting = CountAsync(stop.Token);

        var baseline = 0.0;
        for (var count = 1; count <= Returns; count++)
        {
            await ReturnAsync();
            if (count == Baseline)
                baseline = await HeapAsync(process.Pid, count);
        }

        var heap = await HeapAsync(process.Pid, Returns);
        await stop.CancelAsync();
        var acknowledged = await counting;
        TestContext.Current.TestOutputHelper!.WriteLine($"{acknowledged} increments were acknowledged");

        Assert.Equal(process, Machines[2].Identity);
        Assert.InRange((await MetricsAsync()).Value("actordist_node_returns_total"), Returns, double.MaxValue);
        Assert.Equal($"{acknowledged}", await CurlAsync("n3", "/v1/registers/hits"));
        Assert.Contains("\"value\":0", await CurlAsync("n1", $"{Stock}?r=all"), StringComparison.Ordinal);
        Assert.InRange(heap, 1 << 20, 1.1 * baseline);
    }

    /// <summary>Takes the link of n3 down until n3 has returned, and spends one of its rights before the link comes back.</summary>
    private async Task ReturnAsync()
    {
        var hosts = await File.ReadAllTextAsync(Network.HostsOf("n3"), Cancel);
        await File.WriteAllTextAsync(Network.HostsOf("n3"), "", Cancel);
        await Network.RunAsync("n3", Cancel, "ip", "link", "set", "eth0", "down");

        // The script ends with an error if either port refuses a connection.
        await DoAsync("n3", [$$"""
            ask() { curl -sS -m 10 --cacert '{{Authority}}/authority.pem' --resolve node3.example:8081:127.0.0.1 "$@"; }
            for _ in $(seq 300); do
              : </dev/tcp/127.0.0.1/9110
              : </dev/tcp/127.0.0.1/8081
              if ask https://node3.example:8081/ready | grep -q '"state":"awaiting-'; then
                ask --fail-with-body -H 'Authorization: Bearer {{Token}}' \
                  --json '{"act":"dec"}' 'https://node3.example:8081{{Stock}}?w=local'
                exit
              fi
              sleep 0.2
            done
            echo 'The node has not returned.' >&2
            exit 1
            """]);

        await Network.RunAsync("n3", Cancel, "ip", "link", "set", "eth0", "up");
        await File.WriteAllTextAsync(Network.HostsOf("n3"), hosts, Cancel);
        await ReadyAsync(Machines);
    }

    /// <summary>Sends each increment to the next node, and retries it with its key.</summary>
    private async Task<int> CountAsync(CancellationToken stop)
    {
        var acknowledged = 0;
        var turn = 0;
        while (!stop.IsCancellationRequested)
        {
            var key = $"Idempotency-Key: {Guid.NewGuid()}";
            for (var tries = 0; !await IncrementAsync(MachineNetwork.Names[turn++ % 3], key); tries++)
                Assert.InRange(tries, 0, 100);
            acknowledged++;
            await Task.Delay(TimeSpan.FromMilliseconds(200), Cancel);
        }

        return acknowledged;
    }

    private async Task<bool> IncrementAsync(string node, string key) =>
        (await TryCurlAsync(node, "/v1/registers/hits/increment", "-X", "POST", "-H", key))
        .Contains("\"version\"", StringComparison.Ordinal);

    /// <summary>The live bytes on the heap of n3.</summary>
    private async Task<double> HeapAsync(int pid, int returns)
    {
        var lowest = double.MaxValue;
        for (var sample = 0; sample < 6; sample++)
        {
            await Task.Delay(HeapInterval, Cancel);
            var collections = FullCollections(await MetricsAsync());
            await FullCollection.RunAsync(pid, Cancel);
            PrometheusText metrics = null!;
            await Eventually.HoldsAsync(async () => FullCollections(metrics = await MetricsAsync()) > collections, "n3 has collected");
            var size = metrics.Value("dotnet_gc_last_collection_heap_size_bytes");
            lowest = Math.Min(lowest, size - metrics.Value("dotnet_gc_last_collection_heap_fragmentation_size_bytes"));
        }

        var line = FormattableString.Invariant($"{lowest / (1 << 20):0.00} MiB after {returns} returns");
        TestContext.Current.TestOutputHelper!.WriteLine(line);
        return lowest;

        static double FullCollections(PrometheusText metrics) =>
            metrics.Value("dotnet_gc_collections_total", ("gc_heap_generation", "gen2"));
    }

    private async Task<PrometheusText> MetricsAsync() => PrometheusText.Parse(await CurlAsync("n3", "/metrics"));
}
