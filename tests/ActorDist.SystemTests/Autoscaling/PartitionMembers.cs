using System.Text.Json;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using Xunit;

namespace ActorDist.SystemTests.Autoscaling;

/// <summary>
/// Members that share five items through the partition recipe, on real nodes. Each has its own session, and releases its moving items
/// only when the test asks.
/// </summary>
internal sealed class PartitionMembers(IReadOnlyList<NodeProcess> nodes, CancellationToken cancellation)
{
    private static readonly string[] Items = ["1", "2", "3", "4", "5"];

    private readonly string _key = $"partition/set-{Guid.NewGuid():N}"[..30];
    private readonly Dictionary<string, string> _sessions = new(StringComparer.Ordinal);
    private readonly Dictionary<string, (string Owner, long Epoch)> _seen = new(StringComparer.Ordinal);

    public async Task<RecipeHttpReply> JoinAsync(string name, TimeSpan? lease = null, params IReadOnlyList<string> items)
    {
        var session = await ClientOf(name).OpenSessionAsync(lease ?? TimeSpan.FromMinutes(1), cancellation);
        var joined = await ClientOf(name).RecipeAsync(
            _key, "join", new { Session = session, Name = name, Items = items.Count > 0 ? items : Items }, cancellation);
        if (joined.IsOk)
        {
            lock (_sessions)
                _sessions[name] = session;
        }

        return joined;
    }

    public Task<RecipeHttpReply> ReleaseAsync(string name, string session, params IReadOnlyList<string> items) =>
        ClientOf(name).RecipeAsync(_key, "release", new { Session = session, Name = name, Items = items }, cancellation);

    public Task<bool> EndAsync(string name)
    {
        _sessions.Remove(name, out var session);
        return ClientOf(name).CloseSessionAsync(session!, cancellation);
    }

    /// <summary>Stops using a member's session, so that it expires.</summary>
    public void Forget(string name) => _sessions.Remove(name);

    /// <summary>Opens a session that belongs to no member.</summary>
    public Task<string> StrangerAsync() => ClientOf("stranger").OpenSessionAsync(TimeSpan.FromMinutes(1), cancellation);

    /// <summary>
    /// Releases moving items until every member has its share. At each poll, an item must have one owner, and its epoch must rise with
    /// each new owner.
    /// </summary>
    public async Task<IReadOnlyDictionary<string, int>> SettleAsync()
    {
        JsonElement state = default;
        await Eventually.HoldsAsync(
            async () =>
            {
                state = await LookAsync();
                foreach (var moving in state.GetProperty("items").EnumerateArray().Where(item => item.GetProperty("next").GetString() is { Length: > 0 }))
                {
                    var owner = moving.GetProperty("owner").GetString()!;
                    if (_sessions.TryGetValue(owner, out var session))
                        await ReleaseAsync(owner, session, moving.GetProperty("name").GetString()!);
                }

                return state.GetProperty("settled").GetBoolean() && Shares(state).Keys.All(_sessions.ContainsKey);
            },
            () => $"{_key} settles: {state}");
        return Shares(state);
    }

    private static Dictionary<string, int> Shares(JsonElement state) => state.GetProperty("items").EnumerateArray()
        .Select(item => item.GetProperty("owner").GetString()!).CountBy(owner => owner, StringComparer.Ordinal).ToDictionary(StringComparer.Ordinal);

    private async Task<JsonElement> LookAsync()
    {
        var state = await ClientOf("").ShowAsync(_key, cancellation);
        var items = state.GetProperty("items").EnumerateArray().ToArray();
        Assert.Equal(Items, items.Select(item => item.GetProperty("name").GetString()));
        foreach (var item in items)
        {
            var (name, owner, epoch) = (item.GetProperty("name").GetString()!, item.GetProperty("owner").GetString()!, item.GetProperty("epoch").GetInt64());
            var known = _seen.GetValueOrDefault(name);
            Assert.True(
                owner.Length > 0 && (string.Equals(owner, known.Owner, StringComparison.Ordinal) ? epoch == known.Epoch : epoch > known.Epoch),
                $"item {name}: {owner} at {epoch} after {known}");
            _seen[name] = (owner, epoch);
        }

        return state;
    }

    private NodeClient ClientOf(string name) =>
        nodes[(int)((uint)StringComparer.Ordinal.GetHashCode(name) % nodes.Count)].Client;
}
