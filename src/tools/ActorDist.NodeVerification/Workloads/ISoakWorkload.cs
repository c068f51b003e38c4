using ActorDist.Verification.Judgements;

namespace ActorDist.NodeVerification.Workloads;

/// <summary>The clients and checkers that test one feature during a round.</summary>
internal interface ISoakWorkload
{
    /// <summary>The client history.</summary>
    ClientHistory History { get; }

    /// <summary>The operation kinds that must each succeed during the fault period for the round to count.</summary>
    IReadOnlyList<string> Kinds { get; }

    /// <summary>
    /// Whether a majority suffices, so that each kind must succeed during every single fault. False if the workload depends on one owner
    /// node.
    /// </summary>
    bool NeedsMajorityOnly => true;

    /// <summary>The <c>lab judge</c> models that can be rechecked from the events alone.</summary>
    IReadOnlyList<string> Judges => [];

    /// <summary>Whether a checker has already found a violation, so that the run can end early.</summary>
    bool HasFailed => false;

    /// <summary>
    /// Whether the checkers need more than one success of each kind, such as two clients that compete for a lock. The clients then run
    /// until every checker has something to test, so <see cref="Judge"/> must work while they run.
    /// </summary>
    bool NeedsRelatedOperations => false;

    /// <summary>The number of successful operations, used to detect progress.</summary>
    long Answered => History.Answered;

    /// <summary>How many operations of a kind were answered so far.</summary>
    long AnsweredOf(string kind) => History.AnsweredOf(kind);

    /// <summary>Creates the objects that the workload uses.</summary>
    /// <exception cref="HttpRequestException">The setup failed.</exception>
    Task StartAsync(CancellationToken cancellation) => Task.CompletedTask;

    /// <summary>Runs the clients until stopped, then waits for operations in flight.</summary>
    Task RunAsync(CancellationToken stop);

    /// <summary>Reads the final state after healing. A wait that is cancelled must not count as a failure to converge.</summary>
    /// <exception cref="HttpRequestException">The state could not be read.</exception>
    Task FinishAsync(CancellationToken cancellation) => Task.CompletedTask;

    /// <summary>
    /// Checks the restored state that does not last, and resends requests. It runs as soon as the new cluster serves, while the restored
    /// leases are valid and the scaling groups are on hold.
    /// </summary>
    /// <inheritdoc cref="CheckRestoredAsync"/>
    Task<string?> ResumeAsync(RestorePoint point) => Task.FromResult<string?>(null);

    /// <summary>Checks a new cluster that was restored from a backup, or recovered from one disk, after <c>backup finish</c>.</summary>
    /// <returns>The violation, or null.</returns>
    /// <exception cref="HttpRequestException">The cluster did not answer.</exception>
    Task<string?> CheckRestoredAsync(RestorePoint point);

    /// <summary>Runs the checkers and returns one result per property.</summary>
    IEnumerable<Judgement> Judge();
}
