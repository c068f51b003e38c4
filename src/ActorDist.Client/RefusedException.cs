namespace ActorDist.Client;

/// <summary>The cluster rejected the request. Retrying it unchanged does not help.</summary>
/// <param name="status">The HTTP status, such as 400 (invalid), 401 (token required) or 409 (conflict).</param>
/// <param name="message">The node's explanation.</param>
public sealed class RefusedException(int status, string message) : Exception(message)
{
    /// <summary>The HTTP status.</summary>
    public int Status => status;
}
