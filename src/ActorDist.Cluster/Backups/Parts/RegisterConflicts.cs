using ActorDist.Core.Recipes;
using ActorDist.Core.Recipes.Counting;
using ActorDist.Core.Recipes.Gathering;
using ActorDist.Core.Recipes.Granting;
using ActorDist.Core.Recipes.Partitioning;
using ActorDist.Core.Recipes.Queueing;
using ActorDist.Core.Recipes.Sessions;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;

namespace ActorDist.Cluster.Backups.Parts;

/// <summary>Compares a register in another cluster's backup with the one in this cluster.</summary>
internal static class RegisterConflicts
{
    /// <summary>Whether registers of this kind can be undeleted and overwritten.</summary>
    public static bool IsReplaceable(IStateMachine machine) => machine is RegisterStateMachine or CounterMachine or QueueMachine or WorkQueueMachine;

    /// <summary>
    /// Whether the content lasts only as long as its sessions. No session outlives a restore, so such registers never conflict.
    /// </summary>
    public static bool IsLeased(IStateMachine machine) =>
        machine is SessionMachine or RecipeMachine<GrantState> or RecipeMachine<RosterState> or RecipeMachine<PartitionState>;

    public static bool HasSameValue(RegisterState left, RegisterState right) =>
        left.Exists == right.Exists && left.Content.Span.SequenceEqual(right.Content.Span);

    public static Conflict Of(IStateMachine machine, RegisterState backup, RegisterState current, RestoreOptions options)
    {
        var trial = new StateEvaluation(current, machine);
        trial.Restore(backup, isOfThisCluster: false);
        if (trial.Changed || IsLeased(machine) || Continues(current, backup)
            || (backup.Exists && IsReplaceable(machine) && options.Replaces(current.Exists)))
        {
            return Conflict.None;
        }

        return backup.Keyed.Any() || (backup.Exists && backup.Releases > 0) ? Conflict.Dependent
            : HasSameValue(current, backup) ? Conflict.None
            : backup.Exists && (!IsReplaceable(machine) || MayBeInTransaction(backup)) ? Conflict.Dependent
            : Conflict.Independent;
    }

    /// <summary>
    /// Whether the current register descends from the backup's state. It then still has that state's last operation record, unless many
    /// writes followed.
    /// </summary>
    private static bool Continues(RegisterState current, RegisterState backup)
    {
        var known = current.Operations.ToArray().Select(operation => (operation.Id, operation.Version)).ToHashSet();
        return backup.Operations.Span is [.., var last] && IsKnown(last) && (current.Releases > backup.Releases || backup.Keyed.All(IsKnown));

        bool IsKnown(OperationRecord operation) => known.Contains((operation.Id, operation.Version));
    }

    /// <summary>Whether a transaction may have written the state. A committed one is recorded as an operation without a reply.</summary>
    private static bool MayBeInTransaction(RegisterState state) => state.Forgotten >= 0 || state.Locks is { IsInUse: true }
        || state.Operations.ToArray().Any(operation => operation is { Settled: 1, Reply.IsEmpty: true });
}
