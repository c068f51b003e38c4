using System.Diagnostics;
using ActorDist.Cluster.Engines;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;

namespace ActorDist.Cluster.Registers.Replication;

/// <summary>A pending operation on this node.</summary>
/// <param name="key">The register.</param>
/// <param name="body">The encoded command.</param>
/// <param name="named">Its identity if it has an idempotency key. Otherwise the engine assigns an ID.</param>
/// <param name="read">The read mode of a read-only command.</param>
/// <param name="stays">Whether to propose it locally instead of at the preferred proposer.</param>
/// <param name="timeout">The timeout in milliseconds.</param>
internal sealed class Operation(
    RegisterKey key, ReadOnlyMemory<byte> body, IdempotentOperation? named, ReadMode? read, bool stays, long timeout)
    : TaskCompletionSource<ConsensusAnswer>(TaskCreationOptions.RunContinuationsAsynchronously), IEngineInput<ReplicaEngine>
{
    public RegisterKey Key => key;

    public ReadOnlyMemory<byte> Body => body;

    public ReadMode? Read => read;

    public bool Stays => stays || read is not null;

    public IdempotentOperation? Named => named;

    public OpId Id { get; set; } = named?.Id ?? OpId.None;

    /// <summary>The arrival time, from <see cref="Stopwatch.GetTimestamp"/>.</summary>
    public long TakenAt { get; } = Stopwatch.GetTimestamp();

    public long Deadline { get; private set; }

    /// <summary>The request number of the forwarded copy, or 0 if it was not forwarded.</summary>
    public long ForwardNumber { get; set; }

    public ReplicaId ForwardedTo { get; set; }

    public long ForwardedAt { get; set; }

    /// <summary>How often it was forwarded.</summary>
    public int Forwards { get; set; }

    /// <summary>The <see cref="Command.MinVersion"/> that the forwarded copy and the hedge share.</summary>
    public long? MinVersion { get; set; } = named?.MinVersion;

    /// <summary>For a read in a group: the encoded register as this node knew it before the group began.</summary>
    public ReadOnlyMemory<byte> KnownBefore { get; set; }

    /// <summary>The other node's reply, if it arrived after the operation was hedged.</summary>
    public Outcome? Forwarded { get; set; }

    /// <summary>Whether this node also proposes the operation while the forwarded copy is outstanding.</summary>
    public bool IsHedged { get; set; }

    /// <summary>The time of the first hedge since the operation was last forwarded, or null.</summary>
    public long? HedgedAt { get; set; }

    /// <summary>The time at which it was hedged because its proposer was reachable but slow. Otherwise null.</summary>
    public long? OverdueAt { get; set; }

    /// <summary>
    /// Its group and index in that group, or null if the caller awaits its own <see cref="TaskCompletionSource{T}.Task"/>.
    /// </summary>
    public (OperationGroup Group, int Place)? Member { get; init; }

    public bool IsAnswered { get; private set; }

    /// <summary>Completes the operation. Later calls are ignored.</summary>
    public void Answer(ConsensusAnswer answer)
    {
        if (IsAnswered)
            return;
        IsAnswered = true;
        if (Member is var (group, place))
            group.Answer(place, answer);
        else
            SetResult(answer);
    }

    /// <inheritdoc/>
    public void Handle(ReplicaEngine engine, long now) => engine.Take(this, now);

    /// <summary>Starts the timeout.</summary>
    public void Begin(long now) => Deadline = now + timeout;

    /// <summary>Converts the operation to a request for the local replica.</summary>
    public RegisterRequest AsRequest(ulong settled) => new(
        key,
        read == ReadMode.Stale ? RequestPurpose.StaleRead : RequestPurpose.Command,
        new Command(Id, body)
        {
            Settled = settled,
            MinVersion = IsHedged ? MinVersion : named?.MinVersion,
            IsRetry = IsHedged || named is not null,
            Releases = named?.Releases,
            Attempt = named?.Attempt,
        },
        Deadline,
        this);
}
