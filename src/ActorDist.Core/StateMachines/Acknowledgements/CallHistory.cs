namespace ActorDist.Core.StateMachines.Acknowledgements;

/// <summary>
/// Summarizes the calls with acknowledged keys whose records have left a register, so that no late copy of them is applied. Immutable.
/// See docs/internals/acknowledged-keys.md, and Lee et al., "Implementing Linearizability at Large Scale and Low Latency", 2015.
/// </summary>
/// <param name="IsComplete">Whether it covers the calls from before the register was last collected or restored.</param>
/// <param name="Horizon">Reports up to this time may have been removed from <paramref name="Clients"/>.</param>
/// <param name="ArchivedThrough">Calls up to this number may have an idempotency record outside the register.</param>
/// <param name="Clients">The recent reports for which records were dropped, one per client.</param>
internal sealed record CallHistory(bool IsComplete, long Horizon, long ArchivedThrough, IReadOnlyList<ClientProgress> Clients)
{
    /// <summary>How far the horizon stays behind the key clock, in microseconds. A slower attempt may have to be sent again.</summary>
    public const long Lag = 10_000_000;

    /// <summary>
    /// How far a report may be ahead of the key clock. Until the clock reaches a stored time, a tombstone stays and calls need lookups.
    /// </summary>
    public const long MaxLead = 60_000_000;

    /// <summary>The records of further clients stay until they are archived, as if they had not been acknowledged.</summary>
    public const int MaxClients = 256;

    public static CallHistory None { get; } = new(IsComplete: false, 0, 0, []);

    /// <summary>The horizon that must outlive the register if it is collected.</summary>
    public long Newest => Clients.Select(client => client.At).Append(Horizon).Append(ArchivedThrough).Max();

    /// <summary>Why an attempt that has no record must not run, or null if its call's record was certainly never dropped.</summary>
    public Evaluation? Refusal(CallAttempt attempt, long? now)
    {
        var progress = attempt.Progress;
        var known = IndexOf(Clients, progress.Client);
        if (known >= 0)
            progress = progress.Merge(Clients[known]);
        if (attempt.Number < progress.LowestOpen)
            return Evaluation.Settled;
        if (attempt.Progress.At > now + MaxLead)
            return Evaluation.Outdated;

        // The call was open at the time of this report. Only a later report can have dropped its record, and none of those is forgotten
        // unless the horizon has passed that time.
        var horizon = CompletedBy(attempt).Horizon;
        return progress.At <= horizon ? Evaluation.Outdated : null;
    }

    /// <summary>Whether the sender must look up the call's idempotency record and the horizon of collected tombstones.</summary>
    /// <param name="attempt">An attempt that has no record in the register.</param>
    /// <param name="forgotten">The register's <see cref="RegisterState.Forgotten"/>, which is negative if it was never collected.</param>
    public bool NeedsLookup(CallAttempt attempt, long forgotten)
    {
        var mayLackCalls = !IsComplete && forgotten >= 0;
        return mayLackCalls || attempt.Number <= ArchivedThrough;
    }

    /// <summary>The history after an attempt is admitted. It has made its lookup if one was needed.</summary>
    public CallHistory CompletedBy(CallAttempt attempt)
    {
        if (IsComplete)
            return this;
        var collected = attempt.CollectedHorizon;
        return new CallHistory(IsComplete: true, Math.Max(Horizon, collected), Math.Max(ArchivedThrough, collected), Clients);
    }

    public CallHistory WithArchived(CallNumber call) => this with { ArchivedThrough = Math.Max(ArchivedThrough, call.Number) };

    /// <summary>Adds the calls of a backup whose value overwrites the register. The restore archives that backup's records.</summary>
    public CallHistory WithBackup(RegisterState backup)
    {
        var other = backup.Calls ?? None;
        var numbers = backup.Keyed.Select(record => record.Call?.Number ?? 0);
        var archived = numbers.Append(ArchivedThrough).Append(other.ArchivedThrough).Max();
        var reports = Clients.Concat(other.Clients).GroupBy(report => report.Client);
        var newest = reports.Select(ofClient => ofClient.Aggregate((left, right) => left.Merge(right)));
        return new CallHistory(IsComplete: false, Math.Max(Horizon, other.Horizon), archived, [.. newest]);
    }

    /// <summary>Removes the records of acknowledged calls from a list, and returns the history that takes their place.</summary>
    public CallHistory DropAcknowledged(List<OperationRecord> records, IKnownClients known)
    {
        var horizon = Horizon;
        var now = known.Now;
        var clients = new List<ClientProgress>(Clients.Count + 1);
        foreach (var report in Clients)
        {
            if (report.At > now - Lag)
                clients.Add(report);
            else
                horizon = Math.Max(horizon, report.At);
        }

        records.RemoveAll(record => record.Call is { } call && TryAcknowledge(call, known.Find(call.Client), now, clients));
        return this with { Horizon = horizon, Clients = clients };
    }

    private static bool TryAcknowledge(CallNumber call, ClientProgress? newest, long now, List<ClientProgress> clients)
    {
        if (newest is not { } report || call.Number >= report.LowestOpen || report.At > now + MaxLead)
            return false;

        var index = IndexOf(clients, call.Client);
        if (index >= 0)
        {
            clients[index] = clients[index].Merge(report);
            return true;
        }

        // Removing a recent report instead would raise the horizon above attempts that are on their way.
        if (clients.Count >= MaxClients)
            return false;
        clients.Add(report);
        return true;
    }

    private static int IndexOf(IReadOnlyList<ClientProgress> clients, ulong client)
    {
        for (var i = 0; i < clients.Count; i++)
        {
            if (clients[i].Client == client)
                return i;
        }

        return -1;
    }
}
