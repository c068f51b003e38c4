namespace ActorDist.Core.Consensus.Proposing;

/// <summary>The replies to one phase of a round. Votes are bits by position in the configuration.</summary>
internal struct VoteTally
{
    /// <summary>Replicas that promised, accepted or answered the read.</summary>
    public uint Heard;

    /// <summary>Replicas that refused.</summary>
    public uint Refused;

    /// <summary>Replicas that reported <see cref="HighestAccepted"/> and no later attempt.</summary>
    public uint Agreeing;

    /// <summary>Highest accepted ballot reported.</summary>
    public Ballot HighestAccepted;

    /// <summary>The state accepted with the highest ballot.</summary>
    public ReadOnlyMemory<byte> HighestState;

    /// <summary>The highest reported ballot that was accepted or prepared.</summary>
    public Ballot HighestAttempt;

    /// <summary>The highest reported version floor.</summary>
    public long FloorVersion;

    /// <summary>Adds one replica's reply.</summary>
    public void AddReport(uint vote, Ballot promised, Ballot accepted, ReadOnlyMemory<byte> state, long floorVersion)
    {
        Heard |= vote;
        FloorVersion = Math.Max(FloorVersion, floorVersion);
        if (accepted > HighestAccepted)
        {
            HighestAccepted = accepted;
            HighestState = state;
            Agreeing = 0;
        }

        // The promise implied by an accept is not an attempt, but any other higher promise is. That attempt may have left a value on a
        // minority, which must not surface after this read returns the older one.
        var attempt = promised == accepted.Next() ? accepted : Ballot.Max(promised, accepted);
        HighestAttempt = Ballot.Max(HighestAttempt, attempt);
        if (accepted == HighestAccepted && attempt == accepted)
            Agreeing |= vote;
    }
}
