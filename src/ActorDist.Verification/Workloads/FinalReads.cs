using ActorDist.Verification.Histories;

namespace ActorDist.Verification.Workloads;

/// <summary>Selects the reads of an eventually consistent object that must show the final state.</summary>
internal static class FinalReads
{
    /// <summary>
    /// Each process's last successful read, if it started after every write had ended, in order of invocation. <c>IsLastAttempt</c> is
    /// false if the process tried another read that did not succeed: its replica may have caught up by then.
    /// </summary>
    public static (Operation<TInput, TOutput> Read, bool IsLastAttempt)[] Of<TInput, TOutput>(
        IReadOnlyList<Operation<TInput, TOutput>> operations, Func<TInput, bool> isRead)
    {
        var quiet = operations.Where(each => !isRead(each.Input) && each.Outcome != OperationOutcome.Failed)
            .Select(write => write.Return == Operation<TInput, TOutput>.Never ? write.Call : write.Return)
            .DefaultIfEmpty(long.MinValue).Max();
        var attempts = operations.Where(each => isRead(each.Input) && each.Call >= quiet).OrderBy(each => each.Call);
        return
        [
            .. from process in attempts.GroupBy(each => each.Process)
               from read in process.Where(each => each.Outcome == OperationOutcome.Ok).TakeLast(1)
               orderby read.Call
               select (read, process.Last().Outcome == OperationOutcome.Ok),
        ];
    }

    /// <summary>The reason for an unknown verdict after a stale read that was not the last attempt.</summary>
    public static string Unconfirmed(int process) => $"Undecided: process {process} had not converged, and its final read did not succeed.";
}
