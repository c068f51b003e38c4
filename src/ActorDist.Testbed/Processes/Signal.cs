namespace ActorDist.Testbed.Processes;

/// <summary>The signals that break a node, by their numbers on Linux (x86-64 and arm64).</summary>
internal enum Signal
{
    /// <summary>Ends the process at once; it can do nothing about it.</summary>
    Kill = 9,

    /// <summary>Asks the process to end: a node leaves the cluster first.</summary>
    Terminate = 15,

    /// <summary>Lets a stopped process go on.</summary>
    Continue = 18,

    /// <summary>Stops the process where it is: it keeps its memory and its connections and says nothing.</summary>
    Stop = 19,
}
