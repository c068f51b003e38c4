using ActorDist.Autoscale.Requests.Records;
using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;

namespace ActorDist.Node.Capabilities.Cluster;

/// <summary>
/// Checks that this node can read from a quorum, which every scaling request needs. Callers share a read and its result.
/// </summary>
internal sealed class QuorumProbe(IConsensus consensus, IReplicas replicas, TimeProvider time)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);
    private static readonly byte[] Get = EffectCommand.Get();

    /// <summary>No request can have this ID.</summary>
    private static readonly RegisterKey Key = EffectStateMachine.KeyOf("(probe)");

    private readonly Lock _gate = new();
    private Task<string?>? _last;
    private long _startedAt;

    /// <summary>How long a result is reused, counted from the start of its read.</summary>
    internal TimeSpan ReuseFor { get; init; } = Interval;

    /// <summary>Returns why no quorum is available, or null if one is.</summary>
    public Task<string?> FaultAsync()
    {
        if (replicas.View.WaitingFor is { } reason)
        {
            return Task.FromResult<string?>(Sentence(reason));
        }

        lock (_gate)
        {
            var isOutdated = _last is { IsCompleted: true } && time.GetElapsedTime(_startedAt) >= ReuseFor;
            if (_last is null || isOutdated)
            {
                _startedAt = time.GetTimestamp();
                _last = ReadAsync();
            }

            return _last;
        }
    }

    private async Task<string?> ReadAsync()
    {
        try
        {
            var answer = await consensus.ExecuteAsync(Key, Get, new OperationOptions(ReadMode.Linearizable)).WaitAsync(Interval, time);
            return answer.Outcome.Kind == OutcomeKind.Done
                ? null
                : Sentence($"no quorum of the replicas can be read: {answer.Outcome.Reason}");
        }
        catch (TimeoutException)
        {
            return $"No quorum of the replicas answered a read within {Interval.TotalSeconds:0.#} s.";
        }
    }

    private static string Sentence(string reason) => $"{char.ToUpperInvariant(reason[0])}{reason.AsSpan(1)}.";
}
