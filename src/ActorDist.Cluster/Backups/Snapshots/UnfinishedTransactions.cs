using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;
using ActorDist.Core.Transactions;

namespace ActorDist.Cluster.Backups.Snapshots;

/// <summary>
/// Decides the transactions that hold locks in a snapshot. One is committed if all its registers hold its lock, or if one has applied it.
/// A register keeps that mark (<see cref="RegisterLocks.Open"/>) until the transaction holds no lock anywhere.
/// </summary>
internal sealed class UnfinishedTransactions
{
    private readonly HashSet<OpId> _applied = [];
    private readonly Dictionary<RegisterKey, RegisterState> _locked = [];

    /// <summary>Must see every register. Returns true for a locked one, which <see cref="Resolve"/> returns later.</summary>
    public bool Defers(RegisterKey key, RegisterState state)
    {
        if (state.Locks is not { } locks)
            return false;
        _applied.UnionWith(locks.Open.Select(open => open.Transaction));
        if (locks.IsLocked)
            _locked.Add(key, state);
        return locks.IsLocked;
    }

    /// <summary>Returns the locked registers with committed writes applied. A restore drops the remaining locks.</summary>
    public IEnumerable<(RegisterKey Key, RegisterState State)> Resolve()
    {
        foreach (var (key, state) in _locked)
        {
            // Any state machine will do here, because transaction steps are the same for every kind of register.
            var evaluation = new StateEvaluation(state, new RegisterStateMachine());
            if (state.Locks!.Writer is { } writer && IsCommitted(writer))
                evaluation.Apply(new Command(OpId.None, new TransactionStep(StepKind.Commit, writer, default).Encode()), since: null);
            yield return (key, evaluation.Result());
        }
    }

    private bool IsCommitted(TransactionLock writer) => _applied.Contains(writer.Transaction)
        || writer.Participants.All(one => _locked.GetValueOrDefault(new RegisterKey(one.Key))?.Locks!.Find(writer.Transaction) is not null);
}
