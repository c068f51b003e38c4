namespace ActorDist.Core.StateMachines;

/// <summary>
/// The deterministic machine behind every register of one kind. It sees the content only; versions, operation IDs and tombstones
/// are the same for all kinds and are kept by <see cref="StateEvaluation"/>.
/// </summary>
internal interface IStateMachine
{
    /// <summary>The first part of the keys it serves, as in <c>kind/name</c>.</summary>
    string Kind { get; }

    /// <summary>When a stale read of this kind needs no quorum.</summary>
    StaleReadSupport StaleReads => StaleReadSupport.Always;

    /// <summary>Whether its registers have one preferred proposer by default, so that their writes share frames and fsyncs.</summary>
    bool SharesProposer => false;

    /// <summary>Whether the command can never change the content.</summary>
    /// <param name="body">An encoded command.</param>
    /// <exception cref="FormatException">The body is malformed or breaks a limit; the message says which.</exception>
    bool IsRead(ReadOnlySpan<byte> body);

    /// <summary>Applies a command that <see cref="IsRead"/> found well-formed.</summary>
    /// <param name="current">The register as it is.</param>
    /// <param name="body">An encoded command.</param>
    Transition Apply(in Snapshot current, ReadOnlyMemory<byte> body);

    /// <summary>
    /// Whether the command may issue the register's first fencing token. The version then jumps to the wall clock before the command is
    /// applied, unless it already stems from one. That keeps the tokens above those of an earlier cluster whose data is gone.
    /// </summary>
    /// <param name="current">The register as it is.</param>
    /// <param name="body">An encoded command.</param>
    bool MayStartTokens(in Snapshot current, ReadOnlyMemory<byte> body) => false;

    /// <summary>
    /// Adapts backed-up content for a restore into another cluster. The original cluster may have continued after the backup.
    /// </summary>
    /// <param name="content">The content in the backup.</param>
    /// <param name="nowMs">When it is restored, Unix time in milliseconds.</param>
    ReadOnlyMemory<byte> InAnotherCluster(ReadOnlyMemory<byte> content, long nowMs) => content;
}
