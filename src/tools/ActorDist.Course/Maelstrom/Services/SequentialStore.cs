using System.Runtime.InteropServices;
using System.Text.Json.Nodes;
using ActorDist.NodeVerification.Simulation;

namespace ActorDist.Course.Maelstrom.Services;

/// <summary>
/// <c>seq-kv</c>: changes have one global order, but a read may return any state at or after the client's last one. A change applies to the
/// latest state and advances the client to it.
/// </summary>
internal sealed class SequentialStore(SeededRandom random) : IService
{
    /// <summary>The number of recent states to keep.</summary>
    private const int Remembered = 32;

    private readonly List<KeyValues> _states = [KeyValues.Empty];
    private readonly Dictionary<string, int> _seenBy = new(StringComparer.Ordinal);
    private int _forgotten;

    /// <inheritdoc/>
    public JsonObject Handle(string client, JsonObject request)
    {
        ref var seen = ref CollectionsMarshal.GetValueRefOrAddDefault(_seenBy, client, out _);
        var newest = _forgotten + _states.Count - 1;
        seen = random.Between(Math.Max(seen, _forgotten), newest);
        var (_, past, isChange) = _states[seen - _forgotten].Apply(request);
        if (!isChange)
            return past;
        var (next, answer, _) = _states[^1].Apply(request);
        _states.Add(next);
        seen = newest + 1;
        if (_states.Count > Remembered)
        {
            _states.RemoveAt(0);
            _forgotten++;
        }

        return answer;
    }
}
