namespace ActorDist.Management.Timelines;

/// <summary>How far one node has come through its membership.</summary>
internal sealed class MemberStory
{
    public MemberPhase Phase { get; set; }

    /// <summary>The process whose events were read last. Null if none was read since the node joined.</summary>
    public string? Process { get; set; }

    /// <summary>Whether a new process has started and has not joined yet. The phase may still be that of the previous process.</summary>
    public bool IsStarting { get; set; }

    /// <summary>Whether the process has left the cluster in its own view. The others may not know yet.</summary>
    public bool HasShutDown { get; set; }

    /// <summary>Whether the member is Exiting. Its process is then expected to end.</summary>
    public bool IsExiting { get; set; }

    public DateTimeOffset? JoinedAt { get; private set; }

    /// <summary>Null unless it was removed and has not joined again.</summary>
    public DateTimeOffset? RemovedAt { get; set; }

    public Suspicions Suspicions { get; private set; } = new();

    /// <summary>After a restart, the observers that know the new process. The others still report on the previous one.</summary>
    public HashSet<string>? KnownTo { get; private set; }

    public bool IsOut => Phase is MemberPhase.Down or MemberPhase.Removed;

    /// <summary>Begins a new membership, unless the node was Joining.</summary>
    public void Enter(MemberPhase phase, EventLine line)
    {
        if (Phase != MemberPhase.Joining)
        {
            KnownTo = Phase == MemberPhase.Removed ? new HashSet<string>(StringComparer.Ordinal) { line.Node } : null;
            Suspicions = new Suspicions();
            JoinedAt = line.Time;
            RemovedAt = null;
            Process = null;
        }

        IsStarting = false;
        HasShutDown = false;
        IsExiting = false;
        Phase = phase;
    }
}

internal enum MemberPhase
{
    /// <summary>The events began after the node joined, or it has never joined.</summary>
    Unknown,
    Joining,
    Up,
    Leaving,
    Down,
    Removed,
}
