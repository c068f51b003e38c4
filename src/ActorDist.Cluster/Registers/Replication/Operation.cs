using System.Diagnostics;
using ActorDist.Cluster.Engines;
using ActorDist.Cluster.Registers.Receipts;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;

namespace ActorDist.Cluster.Registers.Replication;

/// <summary>An operation that this node has taken in and not answered yet.</summary>
/// <param name="key">The register.</param>
/// <param name="body">The command in the kind's encoding.</param>
/// <param name="named">What makes it the same at every node, where a client named it; else the engine numbers it.</param>
/// <param name="read">Set for a command that changes nothing.</param>
/// <param name="stays">Whether it is proposed here whoever is preferred.</param>
/// <param name="timeout">Milliseconds until it is answered anyway.</param>
internal sealed class Operation(RegisterKey key, ReadOnlyMemory<byte> body, NamedOperation? named, ReadMode? read, bool stays, long timeout)
    : TaskCompletionSource<ConsensusAnswer>(TaskCreationOptions.RunContinuationsAsynchronously), IEngineInput<ReplicaEngine>
{
    public RegisterKey Key => key;

    public ReadOnlyMemory<byte> Body => body;

    public ReadMode? Read => read;

    public bool Stays => stays || read is not null;

    public NamedOperation? Named => named;

    public OpId Id { get; set; } = named?.Id ?? OpId.None;

    /// <summary>When it came in, as <see cref="Stopwatch.GetTimestamp"/> has it.</summary>
    public long TakenAt { get; } = Stopwatch.GetTimestamp();

    public long Deadline { get; private set; }

    /// <summary>Number under which it was handed to another node; 0 when it was not.</summary>
    public long ForwardNumber { get; set; }

    public ReplicaId ForwardedTo { get; set; }

    public long ForwardedAt { get; set; }

    /// <summary>How often it was forwarded.</summary>
    public int Forwards { get; set; }

    /// <summary>The <see cref="Command.MinVersion"/> that the forwarded copy and the hedge share.</summary>
    public long? MinVersion { get; set; } = named?.MinVersion;

    /// <summary>For a read in a group: the encoded register as this node knew it before the group began.</summary>
    public ReadOnlyMemory<byte> KnownBefore { get; set; }

    /// <summary>What the other node answered, where that did not settle it.</summary>
    public Outcome? Forwarded { get; set; }

    /// <summary>Whether this node proposes it too, while the other one may.</summary>
    public bool IsHedged { get; set; }

    /// <summary>When it was hedged though the replica that it was handed to is heard; null where it was not.</summary>
    public long? OverdueAt { get; set; }

    /// <summary>The group that waits for it with others, and its place there; null where its own <see cref="TaskCompletionSource{T}.Task"/> is waited for.</summary>
    public (OperationGroup Group, int Place)? Member { get; init; }

    /// <summary>Whether it has its answer.</summary>
    public bool IsAnswered { get; private set; }

    /// <summary>Gives it its answer; later ones are passed over.</summary>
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

    /// <summary>The time to answer it runs from here.</summary>
    public void Begin(long now) => Deadline = now + timeout;

    /// <summary>As a request to this node's own replica.</summary>
    public RegisterRequest AsRequest(ulong settled) => new(
        key,
        read == ReadMode.Stale ? RequestPurpose.StaleRead : RequestPurpose.Command,
        new Command(Id, body)
        {
            Settled = settled,
            MinVersion = IsHedged ? MinVersion : named?.MinVersion,
            IsRetry = IsHedged || named is not null,
            Releases = named?.Releases,
        },
        Deadline,
        this);
}
