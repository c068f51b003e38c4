using System.Collections.Concurrent;
using System.Text.Json;
using ActorDist.NodeVerification.Workloads.Scripted;

namespace ActorDist.NodeVerification.Workloads;

/// <summary>Checks a recipe that sessions of a lost cluster used. Each check returns the violation, or null.</summary>
/// <param name="place">The cluster.</param>
/// <param name="key">The recipe's kind and name.</param>
/// <param name="list">The list of its state that names the sessions.</param>
internal sealed class RestoredRecipe(WorkloadPlace place, string key, string list = "holders")
{
    private static readonly TimeSpan Lease = TimeSpan.FromSeconds(10);

    private readonly RecipeEndpoint _node = new(place.Nodes[0]);
    private readonly ConcurrentQueue<(string Session, long From, long Until)> _holds = new();

    /// <summary>Records a time during which the recipe is certain to list a session.</summary>
    public void Held(string session, long from, long until) => _holds.Enqueue((session, from, until));

    /// <exception cref="HttpRequestException">The cluster did not answer.</exception>
    public async Task<JsonElement> ReadAsync() => await _node.ShowAsync(key) ?? throw new HttpRequestException($"{key} could not be read");

    /// <summary>A session that held the recipe throughout the backup must keep it for one lease.</summary>
    public async Task<string?> CheckKeptAsync(RestorePoint point, TimeSpan lease)
    {
        var required = _holds.Where(each => each.From < point.Began && point.Ended < each.Until).Select(each => each.Session).ToList();
        if (required.Count == 0)
            return null;
        var listed = (await ReadAsync()).GetProperty(list).EnumerateArray().Select(each => $"{each.GetProperty("session")}");
        var isLeased = place.Run.Now < point.Restored + lease.TotalNanoseconds;
        place.Checks.Add(TrackedObject.GrantCheck, isWaived: !isLeased && place.Faults.Waives(Exemption.ExpiredGrant));
        return isLeased && required.Except(listed, StringComparer.Ordinal).FirstOrDefault() is { } lost
            ? $"{key} lacks the session {lost}, which was among its {list} at the time of the backup"
            : null;
    }

    /// <summary>The old sessions must then disappear.</summary>
    public Task<string?> CheckReleasedAsync() => WorkloadPlace.EventuallyAsync(
        async () => (await ReadAsync()).GetProperty(list) is var left && left.GetArrayLength() > 0
            ? $"{key} still has {list} from the lost cluster: {left}"
            : null);

    /// <summary>The old sessions must end. A new one must then get a token above all that the lost cluster issued.</summary>
    public async Task<string?> CheckGrantAsync(IEnumerable<string?> oldSessions, long oldToken, Func<string, object> acquire)
    {
        foreach (var old in oldSessions.OfType<string>())
        {
            var isRenewed = await _node.RenewAsync(old);
            if (isRenewed is not false)
                return $"the renewal of the lost cluster's session {old} {(isRenewed is true ? "succeeded" : "got no answer")}";
        }

        if (await CheckReleasedAsync() is { } held)
            return held;
        var session = await _node.OpenAsync(Lease) ?? throw new HttpRequestException("no session could be opened");
        var (_, grant) = await _node.DoAsync(key, "acquire", acquire(session));
        await _node.CloseAsync(session);
        return grant is not { IsOk: true } ? $"{key} is free, but was not granted: {grant}"
            : grant.Token <= oldToken ? $"{key} issued the token {grant.Token}, but the lost cluster had reached {oldToken}"
            : null;
    }
}
