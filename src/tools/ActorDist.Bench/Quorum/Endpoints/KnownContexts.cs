using System.Collections.Concurrent;
using ActorDist.Client;

namespace ActorDist.Bench.Quorum.Endpoints;

/// <summary>Caches each object's latest context, which a put needs to replace the old value. Each object has one writer.</summary>
internal sealed class KnownContexts
{
    private const string Header = "Quorum-Context";
    private readonly ConcurrentDictionary<string, string> _contexts = new(StringComparer.Ordinal);

    /// <summary>Adds the cached context, if any, to a put.</summary>
    public Call AddTo(Call put, string key) => put.WithHeader(Header, _contexts.GetValueOrDefault(key));

    /// <summary>Remembers the context of an answer.</summary>
    public void Remember(string key, Reply response)
    {
        if (response.Headers.TryGetValue(Header, out var context))
            _contexts[key] = context;
    }
}
