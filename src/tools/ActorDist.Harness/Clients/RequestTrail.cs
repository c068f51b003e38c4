namespace ActorDist.Harness.Clients;

/// <summary>Collects the HTTP requests behind one operation of a history, so that a failure can name its nodes and keys.</summary>
internal static class RequestTrail
{
    private static readonly AsyncLocal<Action<HttpRequestMessage>?> Current = new();

    /// <summary>Registers a callback for the HTTP requests sent during the rest of the calling async method.</summary>
    public static void Follow(Action<HttpRequestMessage> sent) => Current.Value = sent;

    public static HttpRequestMessage Note(HttpRequestMessage request)
    {
        Current.Value?.Invoke(request);
        return request;
    }
}
