namespace ActorDist.Pbm.Protocol;

/// <summary>The node is unreachable, rejected the client or disconnected. The message is shown to the user.</summary>
internal sealed class CannotConnectException(string message) : Exception(message)
{
    /// <summary>Whether the node responded but rejected the client.</summary>
    public bool IsRefusal { get; init; }

    /// <summary>The cluster ID of the node that rejected the client, if it sent one.</summary>
    public string? Cluster { get; init; }

    /// <summary>Whether the rejection came over TLS.</summary>
    public bool UsesTls { get; init; }
}
