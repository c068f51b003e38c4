namespace ActorDist.Core.StateMachines;

/// <summary>
/// Numbers the operations of one session, and tracks which have finished, so that registers may drop their records
/// (Lee et al., "Implementing Linearizability at Large Scale and Low Latency", SOSP 2015: completion records and their acknowledgement).
/// </summary>
/// <param name="session">Unique for each start of each node.</param>
internal sealed class OperationIds(ulong session)
{
    private readonly HashSet<ulong> _completedOutOfOrder = [];
    private ulong _last;

    /// <summary>All of the session's operations with a lower number have finished and will not be resubmitted.</summary>
    public ulong Settled { get; private set; } = 1;

    /// <summary>Takes the next ID.</summary>
    public OpId Next() => new(session, ++_last);

    /// <summary>Marks an operation as answered or abandoned, so that it will not be submitted again.</summary>
    public void Complete(OpId id)
    {
        if (id.Session != session || id.Sequence < Settled)
            return;
        _completedOutOfOrder.Add(id.Sequence);
        while (_completedOutOfOrder.Remove(Settled))
            Settled++;
    }
}
