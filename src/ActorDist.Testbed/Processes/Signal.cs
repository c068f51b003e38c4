namespace ActorDist.Testbed.Processes;

/// <summary>The signals that break a node, by their numbers on Linux (x86-64 and arm64).</summary>
internal enum Signal
{
    /// <summary>Ends the process immediately. It cannot be caught.</summary>
    Kill = 9,

    /// <summary>Asks the process to end: a node leaves the cluster first.</summary>
    Terminate = 15,

    /// <summary>Resumes a paused process.</summary>
    Continue = 18,

    /// <summary>Pauses the process. It keeps its memory and connections but does not respond.</summary>
    Stop = 19,
}
