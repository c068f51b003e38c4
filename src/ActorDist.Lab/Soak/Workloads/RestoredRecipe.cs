using System.Text.Json;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Soak.Workloads;

/// <summary>Checks a recipe that sessions of a lost cluster used. Each check returns the violation, or null.</summary>
internal sealed class RestoredRecipe(WorkloadPlace place, string key)
{
    private static readonly TimeSpan Lease = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private readonly RecipeEndpoint _node = new(place.Nodes[0]);

    /// <exception cref="HttpRequestException">The cluster did not answer.</exception>
    public async Task<JsonElement> ReadAsync() => await _node.ShowAsync(key) ?? throw new HttpRequestException($"{key} could not be read");

    /// <summary>The old sessions must disappear from a list of the state.</summary>
    public Task<string?> CheckReleasedAsync(string list) => Polling.UntilNoProblemAsync(
        async () => (await ReadAsync()).GetProperty(list) is var left && left.GetArrayLength() > 0
            ? $"{key} still has {list} from the lost cluster: {left}"
            : null,
        WorkloadPlace.Convergence,
        Interval,
        CancellationToken.None);

    /// <summary>The old sessions must end. A new one must then get a token above all that the lost cluster issued.</summary>
    public async Task<string?> CheckGrantAsync(IEnumerable<string?> oldSessions, long oldToken, Func<string, object> acquire)
    {
        foreach (var old in oldSessions.OfType<string>())
        {
            var isRenewed = await _node.RenewAsync(old);
            if (isRenewed is not false)
                return $"the renewal of the lost cluster's session {old} {(isRenewed is true ? "succeeded" : "got no answer")}";
        }

        if (await CheckReleasedAsync("holders") is { } held)
            return held;
        var session = await _node.OpenAsync(Lease) ?? throw new HttpRequestException("no session could be opened");
        var (_, grant) = await _node.DoAsync(key, "acquire", acquire(session));
        await _node.CloseAsync(session);
        return grant is not { IsOk: true } ? $"{key} is free, but was not granted: {grant}"
            : grant.Token <= oldToken ? $"{key} issued the token {grant.Token}, but the lost cluster had reached {oldToken}"
            : null;
    }
}
