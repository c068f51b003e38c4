using System.Collections.Concurrent;

namespace ActorDist.Bench.Quorum.Endpoints;

/// <summary>Caches each object's latest context, which a put needs to replace the old value. Each object has one writer.</summary>
internal sealed class KnownContexts
{
    private const string Header = "Quorum-Context";
    private readonly ConcurrentDictionary<string, string> _contexts = new(StringComparer.Ordinal);

    /// <summary>Adds the cached context, if any, to a put.</summary>
    public void AddTo(HttpRequestMessage request, string key)
    {
        if (_contexts.TryGetValue(key, out var context))
            request.Headers.TryAddWithoutValidation(Header, context);
    }

    /// <summary>Remembers the context of an answer.</summary>
    public void Remember(string key, HttpResponseMessage response)
    {
        if (response.Headers.TryGetValues(Header, out var contexts))
            _contexts[key] = contexts.First();
    }
}
