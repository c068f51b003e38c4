using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Requests.Records;
using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;
using ActorDist.SimulationHost.Checks.Failover;

namespace ActorDist.SimulationHost.Faults;

/// <summary>
/// Aims faults at a node's batches of scaling requests. A crash at a random time would almost never fall between the change of the group
/// and the record of the outcome, and a short link fault would never hold a batch until its group has forgotten the requests.
/// </summary>
internal sealed class RequestTrap(IConsensus own) : IConsensus
{
    private const int LateOneIn = 4, LongestDelaySeconds = 12, LongestWaitSeconds = 3;

    /// <summary>How long a trapped batch is held: far longer than the fault injector needs to notice it.</summary>
    private static readonly TimeSpan Hold = TimeSpan.FromSeconds(5);

    /// <summary>The time that an answer gets to reach its client before the crash.</summary>
    private static readonly TimeSpan AnswerTime = TimeSpan.FromMilliseconds(20);

    /// <summary>The number of faults on this node's links. While there is one, some batches arrive late.</summary>
    public int LinkFaults { get; set; }

    /// <summary>The node is about to crash, so half of its batches get no answer, and the others no record.</summary>
    public bool IsArmed { get; set; }

    public bool HasCaught { get; private set; }

    public Task<ConsensusAnswer> ExecuteAsync(RegisterKey key, ReadOnlyMemory<byte> body, OperationOptions options)
    {
        var recorded = IsArmed ? RequestTargetStateMachine.ClaimUpdatedBy(key, body.Span) : null;
        if (recorded is { IsExecuted: true } && !IsProbe(recorded.Target.Group))
            return HoldRecordAsync(Execute);

        var isBatch = key.Kind is ScalingGroupStateMachine.KindName && ScaleBatch.Is(body.Span);
        if (!isBatch || IsProbe(key.Text))
            return Execute();
        if (IsArmed && Random.Shared.Next(2) == 0)
            return HoldAsync(Execute());
        return LinkFaults > 0 && Random.Shared.Next(LateOneIn) == 0 ? DelayAsync(Execute) : Execute();

        Task<ConsensusAnswer> Execute() => own.ExecuteAsync(key, body, options);
    }

    public Task<IReadOnlyList<RegisterKey>> ListAsync(string kind, string after, int limit) => own.ListAsync(kind, after, limit);

    public Task<byte[]?> FindReplyAsync(RegisterKey key, ReadOnlyMemory<byte> read, string idempotencyKey, ReadOnlyMemory<byte> request) =>
        own.FindReplyAsync(key, read, idempotencyKey, request);

    /// <summary>
    /// Runs a batch after a random delay. A long delay is reported as an unknown outcome, so the batch may apply after its own retry.
    /// </summary>
    private static async Task<ConsensusAnswer> DelayAsync(Func<Task<ConsensusAnswer>> execute)
    {
        var seconds = Random.Shared.NextDouble() * LongestDelaySeconds;
        Console.WriteLine($"a batch of scaling requests is delayed by {seconds:0.000} s");
        var late = LateAsync();
        return seconds < LongestWaitSeconds ? await late : new(Outcome.Unknown(since: null, "the batch is delayed"), Age: null, LastQuorumContact: null);

        async Task<ConsensusAnswer> LateAsync()
        {
            await MachineFaults.SleepAsync(seconds);
            return await execute();
        }
    }

    /// <summary>The probes measure the node's own delay, so they are never held.</summary>
    private static bool IsProbe(string group) => group.Contains(ProbeClient.Tenant, StringComparison.Ordinal);

    private async Task<ConsensusAnswer> HoldRecordAsync(Func<Task<ConsensusAnswer>> record)
    {
        await Task.Delay(AnswerTime, CancellationToken.None);
        HasCaught = true;
        await Task.Delay(Hold, CancellationToken.None);
        return await record();
    }

    private async Task<ConsensusAnswer> HoldAsync(Task<ConsensusAnswer> batch)
    {
        var answer = await batch;
        HasCaught |= answer.Outcome.Kind == OutcomeKind.Done;
        await Task.Delay(Hold, CancellationToken.None);
        return answer;
    }
}
