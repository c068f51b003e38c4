namespace ActorDist.Lab.Cloud;

/// <summary>An HTTP status and an optional JSON body.</summary>
internal sealed record CloudReply(int StatusCode, object? Body)
{
    /// <summary>Creates a reply in the cloud's standard error format.</summary>
    public static CloudReply Error(int status, string type, string message) =>
        new(status, new { error = new { type, code = status, message } });
}
