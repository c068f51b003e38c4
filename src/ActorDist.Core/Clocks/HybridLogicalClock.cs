namespace ActorDist.Core.Clocks;

/// <summary>
/// A clock that preserves causal order and stays close to physical time (Kulkarni, Demirbas, Madappa, Avva and Leone, "Logical Physical
/// Clocks", 2014). Use it for last-write-wins and display, never for safety, because its accuracy depends on the nodes' physical clocks.
/// Immutable: the caller supplies physical time.
/// </summary>
/// <param name="Last">The last timestamp issued or received.</param>
/// <param name="Ceiling">A durable upper bound on issued timestamps. A restarted clock begins here, so it stays monotonic even if the
/// physical clock was set back.</param>
/// <param name="MaxSkew">Milliseconds that a received timestamp may be ahead of the local physical clock.</param>
/// <param name="Lease">Milliseconds by which the ceiling is raised in advance, to avoid a disk write per timestamp.</param>
internal sealed record HybridLogicalClock(HybridTimestamp Last, HybridTimestamp Ceiling, long MaxSkew, long Lease)
{
    /// <summary>Creates the clock at start-up.</summary>
    /// <param name="ceiling">The stored ceiling, or the default on a new disk.</param>
    /// <param name="maxSkew">Milliseconds that a received timestamp may be ahead of the local physical clock.</param>
    /// <param name="lease">Milliseconds by which the ceiling is raised in advance.</param>
    public static HybridLogicalClock Start(HybridTimestamp ceiling, long maxSkew, long lease) => new(ceiling, ceiling, maxSkew, lease);

    /// <summary>Timestamps a local event.</summary>
    /// <param name="physical">Unix milliseconds of this node's physical clock.</param>
    public HybridReading Send(long physical) => At(HybridTimestamp.Max(Last.Next(), new HybridTimestamp(physical, 0)));

    /// <summary>Timestamps the arrival of a message. Returns null if the message's timestamp exceeds the allowed skew.</summary>
    /// <param name="sent">The time that the message carries.</param>
    /// <param name="physical">Unix milliseconds of this node's physical clock.</param>
    public HybridReading? Receive(HybridTimestamp sent, long physical) => IsTooFarAhead(sent, physical)
        ? null
        : At(HybridTimestamp.Max(HybridTimestamp.Max(Last, sent).Next(), new HybridTimestamp(physical, 0)));

    /// <summary>Whether a received time is further ahead than the greatest skew allowed: some physical clock is wrong.</summary>
    public bool IsTooFarAhead(HybridTimestamp sent, long physical) => sent.Milliseconds - physical > MaxSkew;

    private HybridReading At(HybridTimestamp now) => now <= Ceiling
        ? new HybridReading(now, this with { Last = now }, RaisesCeiling: false)
        : new HybridReading(
            now, this with { Last = now, Ceiling = new HybridTimestamp(now.Milliseconds + Lease, ushort.MaxValue) }, RaisesCeiling: true);
}
