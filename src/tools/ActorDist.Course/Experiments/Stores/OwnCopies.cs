using System.Collections.Concurrent;
using System.Globalization;
using ActorDist.Harness.Nemeses;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Models.CasRegister;

namespace ActorDist.Course.Experiments.Stores;

/// <summary>The registers, written as always and read with <c>?read=stale</c>: each node answers from its own copy.</summary>
/// <param name="cluster">The cluster.</param>
internal sealed class OwnCopies(ExperimentCluster cluster) : IRegisterStore
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(1);
    private readonly ConsensusRegisters _registers = new(cluster);
    private readonly ConcurrentDictionary<string, ConcurrentQueue<TimeSpan?>> _ages = new(StringComparer.Ordinal);

    /// <summary>The age bounds that a node reported, in read order. An entry is null if it reported none.</summary>
    public IReadOnlyCollection<TimeSpan?> AgesSaidBy(string node) => _ages.GetOrAdd(node, _ => []);

    /// <inheritdoc/>
    public async Task<(OperationOutcome Outcome, CasRegisterOutput Output)> DoAsync(string node, string key, CasRegisterInput input)
    {
        if (input.Function != CasRegisterFunction.Read)
            return await _registers.DoAsync(node, key, input);
        if (await cluster.Client(node).Within(Patience).GetStaleAsync(key, CancellationToken.None) is not { } read)
            return (OperationOutcome.Failed, default);
        _ages.GetOrAdd(node, _ => []).Enqueue(read.Age);
        return (OperationOutcome.Ok, CasRegisterOutput.Found(read.Value is null ? null : long.Parse(read.Value, CultureInfo.InvariantCulture)));
    }
}
