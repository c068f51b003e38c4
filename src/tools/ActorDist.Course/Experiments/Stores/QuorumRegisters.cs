using System.Globalization;
using ActorDist.Client;
using ActorDist.Harness.Nemeses;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Models.CasRegister;

namespace ActorDist.Course.Experiments.Stores;

/// <summary>A last-write-wins bucket of the quorum store, the available side of CAP.</summary>
/// <param name="cluster">The cluster.</param>
/// <param name="answers">The value of both r and w.</param>
internal sealed class QuorumRegisters(ExperimentCluster cluster, int answers = 1) : IRegisterStore
{
    /// <inheritdoc/>
    public async Task<(OperationOutcome Outcome, CasRegisterOutput Output)> DoAsync(string node, string key, CasRegisterInput input)
    {
        var client = cluster.Client(node);
        var name = Object(key);
        var settings = new QuorumSettings { R = answers, W = answers, Sloppy = true, Timeout = TimeSpan.FromSeconds(1) };
        if (input.Function == CasRegisterFunction.Read)
        {
            var read = await client.QuorumGetAsync(name, settings, CancellationToken.None);
            if (!read.IsAnswered)
                return (OperationOutcome.Failed, default);
            return read.Values.Count < 2
                ? (OperationOutcome.Ok, CasRegisterOutput.Found(read.Values.Count == 0 ? null : long.Parse(read.Values[0], CultureInfo.InvariantCulture)))
                : throw new ClusterException($"{name} has {read.Values.Count} siblings, although its bucket is last-write-wins.");
        }

        var value = input.Value!.Value.ToString(CultureInfo.InvariantCulture);
        var write = await client.QuorumPutAsync(name, value, settings, context: null, CancellationToken.None);
        return (write.Outcome, CasRegisterOutput.Done);
    }

    /// <summary>Maps a key to its object path.</summary>
    public static string Object(string key) => $"lww/{key}";
}
