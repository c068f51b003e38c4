using System.Text.Json.Nodes;

namespace ActorDist.Course.Maelstrom.Services;

/// <summary><c>lin-kv</c>: one copy, one request after the other.</summary>
internal sealed class LinearizableStore : IService
{
    private KeyValues _values = KeyValues.Empty;

    /// <inheritdoc/>
    public JsonObject Handle(string client, JsonObject request)
    {
        (_values, var answer, _) = _values.Apply(request);
        return answer;
    }
}
