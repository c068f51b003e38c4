namespace ActorDist.NodeVerification.Workloads;

/// <summary>Holds a recipe for the whole run. A contended one changes hands too quickly to show whether a backup has it.</summary>
internal sealed class StandingHolder(WorkloadPlace place, string key)
{
    private static readonly TimeSpan Lease = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    private readonly RestoredRecipe _restored = new(place, key);

    public async Task RunAsync(Func<string, object> acquire, CancellationToken stop)
    {
        var session = new ClientSession(place.Run, Lease);
        (string Session, long Since)? grant = null;
        for (var turn = 0; !stop.IsCancellationRequested; await Task.Delay(Interval, CancellationToken.None))
        {
            var node = new RecipeEndpoint(place.Nodes[turn++ % place.Nodes.Count]);
            if (!await session.EnsureAsync(node) || session.Id is not { } id)
                continue;
            if (!id.Equals(grant?.Session, StringComparison.Ordinal))
                grant = await node.DoAsync(key, "acquire", acquire(id)) is (_, { IsOk: true }) ? (id, place.Run.Now) : null;
            if (grant is { } held)
                _restored.Held(id, held.Since, session.ValidUntil);
        }
    }

    /// <inheritdoc cref="RestoredRecipe.CheckKeptAsync"/>
    public Task<string?> CheckKeptAsync(RestorePoint point) => _restored.CheckKeptAsync(point, Lease);
}
