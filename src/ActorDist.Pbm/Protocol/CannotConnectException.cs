namespace ActorDist.Pbm.Protocol;

/// <summary>The node is unreachable, rejected the client or disconnected. The message is shown to the user.</summary>
internal sealed class CannotConnectException(string message) : Exception(message)
{
    /// <summary>Whether the node responded but rejected the client.</summary>
    public bool IsRefusal { get; init; }
}
