using System.Text.Json.Nodes;
using ActorDist.NodeVerification.Simulation;

namespace ActorDist.Course.Maelstrom.Services;

/// <summary><c>lww-kv</c>: independent replicas that merge at random. The last write wins, by logical clock.</summary>
internal sealed class LastWriteWinsStore(SeededRandom random) : IService
{
    private const int Copies = 5;

    private readonly KeyValues[] _copies = [.. Enumerable.Repeat(KeyValues.Empty, Copies)];

    /// <inheritdoc/>
    public JsonObject Handle(string client, JsonObject request)
    {
        var (from, to) = (random.Below(_copies.Length), random.Below(_copies.Length));
        _copies[to] = _copies[to].Merge(_copies[from]);
        var asked = random.Below(_copies.Length);
        (_copies[asked], var answer, _) = _copies[asked].Apply(request);
        return answer;
    }
}
