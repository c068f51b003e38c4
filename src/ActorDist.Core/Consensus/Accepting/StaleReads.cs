using ActorDist.Core.StateMachines;

namespace ActorDist.Core.Consensus.Accepting;

/// <summary>
/// Serves reads locally from the newest state known to be chosen. The chosen ballot is persisted before replying, so that stale reads stay
/// monotonic across a crash.
/// </summary>
internal static class StaleReads
{
    /// <summary>Reads a register. Hold the outcome until the returned commit is durable.</summary>
    public static (Outcome Outcome, long Commit) Read(
        RegisterKey key, Command command, IStateMachine machine, IAcceptorStore store, ChosenMark mark)
    {
        var record = ChosenMarkSaver.Save(store, key, mark.Ballot, out var commit);
        if (record is null || record.Chosen == Ballot.None)
        {
            var absent = new StateEvaluation(RegisterState.Absent(store.Meta.Floor.Version), machine).Apply(command, since: null);
            return (new Outcome(OutcomeKind.Done, Version: null, absent.Reply, Reason: null), commit);
        }

        var state = RegisterState.Decode(record.Committed);
        var answer = new StateEvaluation(state, machine).Apply(command, since: null);
        var outcome = new Outcome(OutcomeKind.Done, answer.Version, answer.Reply, Reason: null)
        {
            Ballot = record.Chosen,
            State = state,
            KnownCurrentAt = mark.Ballot == record.Chosen ? mark.At : null,
        };
        return (outcome, commit);
    }
}
