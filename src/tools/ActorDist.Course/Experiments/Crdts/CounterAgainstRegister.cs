using System.Globalization;
using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;

namespace ActorDist.Course.Experiments.Crdts;

/// <summary>
/// Increments concurrently from every node in two ways: by read-modify-write on a last-write-wins register, and on a CRDT counter.
/// </summary>
internal sealed class CounterAgainstRegister : IClusterExperiment
{
    private const int AddsEach = 20;
    private const string Register = "lww-register";
    private const string Counter = "pncounter";

    /// <inheritdoc/>
    public string Name => "crdt-vs-lww";

    /// <inheritdoc/>
    public string Claim => "Concurrent read-modify-write increments on three nodes lose acknowledged updates in a last-write-wins "
        + "register. A CRDT counter loses none.";

    /// <inheritdoc/>
    public string Explanation =>
        "Two nodes that read the same value both write that value plus one, and only one write survives. A CRDT counter keeps a "
        + "count for each node and adds them up, so no increment replaces another.";

    /// <inheritdoc/>
    public ClusterSpec Cluster => ClusterSpec.Of(3, "lab", freePorts: true, []);

    /// <inheritdoc/>
    public bool TakesMoreNodes => true;

    /// <inheritdoc/>
    public async Task<Finding> RunAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        cluster.Run.Phase("last-writer-wins");
        var written = await AddAsync(cluster, ReadAddWriteAsync, cancellation);
        cluster.Run.Phase("counter");
        var counted = await AddAsync(
            cluster, (client, token) => client.ChangeCrdtAsync(Counter, "sum", new CrdtAct("inc", By: 1), Reach.Local, token),
            cancellation);
        cluster.Run.Phase("reading");
        long register = 0, counter = 0;
        var isSame = await Polling.UntilAsync(
            async token =>
            {
                var registers = await Task.WhenAll(cluster.Nodes.Select(node => RegisterAsync(cluster.Client(node.Name), token)));
                var counters = await Task.WhenAll(cluster.Nodes.Select(
                    async node => await cluster.Client(node.Name).CountAsync(Counter, "sum", Reach.Local, token) ?? 0));
                (register, counter) = (registers[0], counters[0]);
                return registers.All(each => each == register) && counters.All(each => each == counter) && counter >= counted.Acknowledged;
            },
            ExperimentCluster.Patience,
            TimeSpan.FromMilliseconds(200),
            cancellation);
        cluster.Say("read", $"the register is {register} after {written.Acknowledged} increments, and the counter is {counter} after "
            + $"{counted.Acknowledged}");
        (string, long)[] counts =
        [
            ("writes acknowledged", written.Acknowledged), ("lost by the register", written.Acknowledged - register),
            ("increments acknowledged", counted.Acknowledged), ("lost by the counter", Math.Max(0, counted.Acknowledged - counter)),
            ("of unknown outcome", written.Unknown + counted.Unknown),
        ];
        return counter < counted.Acknowledged ? Finding.Violated($"{counted.Acknowledged} increments were acknowledged, and the counter is {counter}", counts)
            : counter > counted.Acknowledged + counted.Unknown ? Finding.Violated($"the counter is {counter}, which is more than was ever added", counts)
            : !isSame ? Finding.Unknown("the nodes did not converge", counts)
            : register >= written.Acknowledged ? Finding.Unknown("no two writes overlapped, so the register lost nothing", counts)
            : Finding.Held(counts);
    }

    private static async Task<OperationOutcome> ReadAddWriteAsync(NodeClient client, CancellationToken cancellation)
    {
        var sum = await RegisterAsync(client, cancellation);
        return await client.ChangeCrdtAsync(
            Register, "written", new CrdtAct("set", Value: (sum + 1).ToString(CultureInfo.InvariantCulture)), Reach.Local, cancellation);
    }

    private static async Task<long> RegisterAsync(NodeClient client, CancellationToken cancellation) =>
        await client.GetCrdtAsync(Register, "written", Reach.Local, cancellation) is { } value
            ? long.Parse(value.GetValue<string>(), CultureInfo.InvariantCulture)
            : 0;

    private static async Task<(int Acknowledged, int Unknown)> AddAsync(
        ExperimentCluster cluster, Func<NodeClient, CancellationToken, Task<OperationOutcome>> add, CancellationToken cancellation)
    {
        var ends = await Task.WhenAll(cluster.Nodes.Select(async node =>
        {
            var (acknowledged, unknown) = (0, 0);
            for (var i = 0; i < AddsEach; i++)
            {
                var outcome = await add(cluster.Client(node.Name), cancellation);
                acknowledged += outcome == OperationOutcome.Ok ? 1 : 0;
                unknown += outcome == OperationOutcome.Unknown ? 1 : 0;
            }

            return (acknowledged, unknown);
        }));
        return (ends.Sum(end => end.acknowledged), ends.Sum(end => end.unknown));
    }
}
