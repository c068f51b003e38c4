namespace ActorDist.Testbed.Processes;

/// <summary>A user-facing error. Its message says what failed and what to do next.</summary>
internal sealed class ClusterException : Exception
{
    public ClusterException(string message)
        : base(message)
    {
    }

    public ClusterException(string message, Exception inner)
        : base(message, inner)
    {
    }
}
