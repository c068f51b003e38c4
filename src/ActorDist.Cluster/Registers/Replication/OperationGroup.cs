using ActorDist.Cluster.Engines;

namespace ActorDist.Cluster.Registers.Replication;

/// <summary>
/// Operations on several registers that start in one engine turn and are awaited together. This takes one thread handoff each way,
/// regardless of their number.
/// </summary>
internal sealed class OperationGroup : TaskCompletionSource<ConsensusAnswer[]>, IEngineInput<ReplicaEngine>
{
    private readonly ConsensusAnswer[] _answers;
    private int _left;

    /// <summary>Creates the operations by calling the factory with this group and each index.</summary>
    public OperationGroup(int count, Func<OperationGroup, int, Operation> create)
        : base(TaskCreationOptions.RunContinuationsAsynchronously)
    {
        _answers = new ConsensusAnswer[count];
        _left = count;
        Operations = [.. Enumerable.Range(0, count).Select(place => create(this, place))];
        if (count == 0)
            SetResult(_answers);
    }

    public IReadOnlyList<Operation> Operations { get; }

    /// <inheritdoc/>
    public void Handle(ReplicaEngine engine, long now)
    {
        // Capture all local states before the first read. If a read returns the same state, the register has not changed in between.
        foreach (var operation in Operations)
        {
            if (operation.Read is not null && engine.Replica is { } replica)
                operation.KnownBefore = replica.KnownChosen(operation.Key);
        }

        foreach (var operation in Operations)
            engine.Take(operation, now);
    }

    /// <summary>Records the reply of one operation.</summary>
    public void Answer(int place, ConsensusAnswer answer)
    {
        _answers[place] = answer;
        if (Interlocked.Decrement(ref _left) == 0)
            SetResult(_answers);
    }
}
