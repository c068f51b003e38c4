using ActorDist.Verification.Judgements;

namespace ActorDist.Lab.Soak.Workloads;

/// <summary>Clients that work on one capability of the cluster for a round, and the judges of what they were told.</summary>
internal interface ISoakWorkload
{
    /// <summary>What its clients asked and were told.</summary>
    ClientHistory History { get; }

    /// <summary>The kinds of operations of which each must be answered while faults are made; else nothing was tested.</summary>
    IReadOnlyList<string> Kinds { get; }

    /// <summary>
    /// Whether a majority of the nodes is enough for it, so that each kind must be answered during every fault too: not where the one owner of
    /// something may be away.
    /// </summary>
    bool NeedsMajorityOnly => true;

    /// <summary>Of its judges, those to which the events alone say enough, as <c>lab judge</c> names them.</summary>
    IReadOnlyList<string> Judges => [];

    /// <summary>Whether a checker has already found a violation, so that the run can end early.</summary>
    bool HasFailed => false;

    /// <summary>Answers so far, from which progress is seen.</summary>
    long Answered => History.Answered;

    /// <summary>How many operations of a kind were answered so far.</summary>
    long AnsweredOf(string kind) => History.AnsweredOf(kind);

    /// <summary>Makes what it works on.</summary>
    /// <exception cref="HttpRequestException">It could not.</exception>
    Task StartAsync(CancellationToken cancellation) => Task.CompletedTask;

    /// <summary>Works until told to stop; what is under way then is waited for.</summary>
    Task RunAsync(CancellationToken stop);

    /// <summary>Reads what is left at the end, when every node is up and every link whole. What it waits for in vain counts only if it is not cut short.</summary>
    /// <exception cref="HttpRequestException">It could not be read.</exception>
    Task FinishAsync(CancellationToken cancellation) => Task.CompletedTask;

    /// <summary>Checks a new cluster to which a backup from during the run was restored.</summary>
    /// <param name="backupBegan">On the run's clock.</param>
    /// <returns>The violation, or null. Also null if the workload has no such check.</returns>
    /// <exception cref="HttpRequestException">The cluster did not answer.</exception>
    Task<string?> CheckRestoredAsync(long backupBegan) => Task.FromResult<string?>(null);

    /// <summary>Judges it all, a judgement a property.</summary>
    IEnumerable<Judgement> Judge();
}
