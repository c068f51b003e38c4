using ActorDist.Cluster.Registers.Replication;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Collection;
using ActorDist.Core.StateMachines.Acknowledgements;

namespace ActorDist.Cluster.Registers.Idempotency;

/// <summary>The node's side of acknowledged keys. See docs/internals/acknowledged-keys.md.</summary>
internal sealed class AcknowledgedKeys(ConsensusClient registers, EngineOptions options)
{
    private static readonly byte[] GetHorizon = KeyHorizonStateMachine.Get();

    /// <inheritdoc cref="KnownClients.Now"/>
    public long Clock => options.Clients.Now;

    /// <summary>Returns an attempt with the client's newest report, or null if the key has another form.</summary>
    public CallAttempt? AttemptOf(string key)
    {
        if (AcknowledgedKey.Parse(key) is not { } attempt)
            return null;
        return attempt with { Progress = options.Clients.Learn(attempt.Progress) };
    }

    /// <summary>Validates a request's key, and takes the newer report that a retry carries.</summary>
    /// <returns>The error if the key or the report is malformed, or null.</returns>
    public string? Receive(string key, string? progress)
    {
        if (!AcknowledgedKey.IsMarked(key))
            return null;
        if (AcknowledgedKey.Parse(key) is not { } attempt)
        {
            return $"The Idempotency-Key '{key}' must have the form {AcknowledgedKey.Form}. CLIENT has up to 16 hexadecimal digits. "
                + "The other parts are decimal, NUMBER is above 0, and OPEN is at most NUMBER.";
        }

        if (progress is null)
            return null;
        if (AcknowledgedKey.ParseProgress(attempt.Progress.Client, progress) is not { } report)
            return $"Idempotency-Progress must be TIME.OPEN in decimal, with OPEN at most TIME; it is '{progress}'.";
        if (report.LowestOpen > attempt.Number)
            return $"The Idempotency-Progress '{progress}' says that call {attempt.Number} has ended. Do not send an ended call again.";

        options.Clients.Learn(report);
        return null;
    }

    /// <summary>Adds the horizon of collected tombstones to an attempt, or returns null if no majority answered.</summary>
    public async Task<CallAttempt?> WithCollectedHorizonAsync(CallAttempt attempt)
    {
        var read = await registers.ExecuteAsync(KeyHorizonStateMachine.Key, GetHorizon, new OperationOptions(ReadMode.Linearizable));
        if (read.Outcome.Kind != OutcomeKind.Done)
            return null;

        var horizon = KeyHorizonStateMachine.Decode(read.Outcome.Reply.Span);
        options.Clients.AdvanceClockTo(horizon + CallHistory.Lag);
        return attempt with { CollectedHorizon = horizon };
    }

    /// <summary>Stores the horizon of some tombstones, and returns those that may now be collected.</summary>
    public async Task<List<Tombstone>> PrepareCollectionAsync(List<Tombstone> tombstones)
    {
        // A recent horizon would reject the attempts that are on their way to any new register. A later scan finds the others again.
        var newestAllowed = Math.Max(Clock - CallHistory.Lag, 0);
        var old = tombstones.FindAll(tombstone => tombstone.CallHorizon <= newestAllowed);
        var horizon = old.Select(tombstone => tombstone.CallHorizon).DefaultIfEmpty().Max();
        if (horizon == 0)
            return old;

        var raised = await registers.ExecuteAsync(KeyHorizonStateMachine.Key, KeyHorizonStateMachine.Raise(horizon), default);
        return raised.Outcome.Kind == OutcomeKind.Done ? old : old.FindAll(tombstone => tombstone.CallHorizon == 0);
    }
}
