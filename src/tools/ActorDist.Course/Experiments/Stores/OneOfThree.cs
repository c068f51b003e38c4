using System.Globalization;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Models.CasRegister;

namespace ActorDist.Course.Experiments.Stores;

/// <summary>Three clients write 0, 1 and 2 to one register at the same time, and then the same with compare-and-swap.</summary>
internal sealed class OneOfThree : IClusterExperiment
{
    private const int Rounds = 20;

    /// <summary>The initial value of each register.</summary>
    private const long Before = -1;

    /// <inheritdoc/>
    public string Name => "serializable-register";

    /// <inheritdoc/>
    public string Claim => "Concurrent writes of 0, 1 and 2 all succeed, and any of them may be the final value. Of three concurrent "
        + "compare-and-swaps, exactly one succeeds.";

    /// <inheritdoc/>
    public string Explanation =>
        "The register puts concurrent operations into one order. A plain write replaces whatever came before it. The first "
        + "compare-and-swap changes the value that the other two expect.";

    /// <inheritdoc/>
    public ClusterSpec Cluster => ClusterSpec.Of(3, "lab", freePorts: true, []);

    /// <inheritdoc/>
    public async Task<Finding> RunAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        var writes = await RoundsAsync(cluster, "writes", value => CasRegisterInput.Write(value), cancellation);
        var swaps = await RoundsAsync(cluster, "swaps", value => CasRegisterInput.Cas(Before, value), cancellation);
        var judgement = cluster.Run.Judge(writes.History)[StoreChecking.Linearizable];
        var judgementOfSwaps = cluster.Run.Judge(swaps.History)[StoreChecking.Linearizable];
        (string, long)[] counts =
        [
            ("rounds each", Rounds), ("writes acknowledged", writes.Acknowledged), ("different values left by writes", writes.Left.Count),
            ("swaps acknowledged", swaps.Acknowledged), ("rounds with one swap acknowledged", swaps.RoundsWithOne),
        ];
        return judgement.Verdict == Verdict.Violated ? Finding.Violated(judgement.Sentence, counts)
            : judgementOfSwaps.Verdict == Verdict.Violated ? Finding.Violated(judgementOfSwaps.Sentence, counts)
            : swaps.Acknowledged > Rounds ? Finding.Violated($"{swaps.Acknowledged} swaps were acknowledged in {Rounds} rounds", counts)
            : writes.Acknowledged < 3 * Rounds || swaps.RoundsWithOne < Rounds ? Finding.Unknown("not every operation was answered", counts)
            : writes.Left.Count < 2
                ? Finding.Unknown("every round ended with the same value, so the run did not show that the order varies", counts)
            : judgement.Verdict == Verdict.Unknown || judgementOfSwaps.Verdict == Verdict.Unknown
                ? Finding.Unknown("the checkers reached no verdict", counts)
            : Finding.Held(counts);
    }

    private static async Task<(StoreHistory History, int Acknowledged, int RoundsWithOne, IReadOnlySet<long?> Left)> RoundsAsync(
        ExperimentCluster cluster, string phase, Func<long, CasRegisterInput> input, CancellationToken cancellation)
    {
        cluster.Run.Phase(phase);
        var (store, history) = (new ConsensusRegisters(cluster), cluster.Run.Store(phase, cluster.Nodes.Count, _ => "all"));
        var processes = Enumerable.Range(0, cluster.Nodes.Count).ToArray();
        var (acknowledged, one, left) = (0, 0, new HashSet<long?>());
        for (var round = 0; round < Rounds; round++)
        {
            cancellation.ThrowIfCancellationRequested();
            var key = string.Create(CultureInfo.InvariantCulture, $"{phase}-{round}");
            await DoAsync(0, CasRegisterInput.Write(Before));
            var done = (await Task.WhenAll(processes.Select((_, client) => DoAsync(client, input(client))))).Count(each => each);
            acknowledged += done;
            one += done == 1 ? 1 : 0;
            var read = await history.DoAsync(processes[0], "n1", key, CasRegisterInput.Read(), () => store.DoAsync("n1", key, CasRegisterInput.Read()));
            processes[0] = read.Process;
            if (read.Outcome == OperationOutcome.Ok)
                left.Add(read.Output.Value);

            async Task<bool> DoAsync(int client, CasRegisterInput asked)
            {
                var node = cluster.Nodes[client].Name;
                var end = await history.DoAsync(processes[client], node, key, asked, () => store.DoAsync(node, key, asked));
                processes[client] = end.Process;
                return end is { Outcome: OperationOutcome.Ok, Output.Succeeded: true };
            }
        }

        cluster.Say(phase, $"{acknowledged} of {3 * Rounds} were acknowledged. Final values: "
            + $"{Names.Of(left.Select(each => each?.ToString(CultureInfo.InvariantCulture) ?? "nothing"))}");
        return (history, acknowledged, one, left);
    }
}
