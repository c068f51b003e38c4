using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.NodeVerification.Upgrades;

/// <summary>
/// Checks that new formats appear only after an upgrade is finalized. It keeps renaming a group, because a rename then stores a field that
/// older versions cannot read.
/// </summary>
internal sealed class FinalizationCheck(ClusterHome home, string newerProgram)
{
    private const string Route = "v1/upgrade/finalized";
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(15);

    private int _renames;

    /// <summary>The first broken rule, or null.</summary>
    public string? Violation { get; private set; }

    public async Task AfterRestartAsync(bool isMixed, CancellationToken cancellation)
    {
        if (_renames == 0)
            await CreateGroupAsync(home.Nodes[0], cancellation);
        foreach (var node in home.Nodes)
        {
            // An older node rightly confirms that its own version is finalized.
            var isUpgraded = string.Equals(node.Spec.Program, newerProgram, StringComparison.Ordinal);
            if (isMixed && isUpgraded && await PutAsync(node, Route, body: null, cancellation) == 204)
                Violation ??= $"{node.Name} finalized the upgrade while an older node was running";
            await RenameAsync(node, cancellation);
        }
    }

    public async Task FinalizeAsync(CancellationToken cancellation)
    {
        if (await PutAsync(home.Nodes[0], Route, body: null, cancellation) is not 204 and var status)
            Violation ??= $"finalizing the upgrade got status {status}";
        foreach (var node in home.Nodes)
        {
            await RenameAsync(node, cancellation);
            if (await ScaleAsync(node, _renames - 1, cancellation) != 409)
                Violation ??= $"{node.Name} did not store a group's former name after the upgrade was finalized";
        }
    }

    /// <summary>Expects the older version to reject the data directory.</summary>
    public async Task TryRollbackAsync(Func<string, Task> startOlder)
    {
        try
        {
            await startOlder(home.Nodes[^1].Name);
            Violation ??= "the older version started after the upgrade was finalized";
        }
        catch (ClusterException e)
        {
            if (!e.Message.Contains("storage.synced", StringComparison.Ordinal))
                Violation ??= $"the older version did not reject the data directory: {e.Message}";
        }
    }

    private async Task RenameAsync(NodeProcess node, CancellationToken cancellation)
    {
        var renamed = new { Name = $"name-{_renames + 1}", Cooldown = 0, MinEntities = 0, MaxEntities = 1, Metadata = new { } };
        if (await PutAsync(node, $"v1.0/upgrade/groups/name-{_renames++}/config", renamed, cancellation) is not 204 and var status)
            Violation ??= $"renaming a group through {node.Name} got status {status}";
    }

    private static async Task CreateGroupAsync(NodeProcess node, CancellationToken cancellation)
    {
        var group = NodeHttp.Json(new
        {
            GroupConfiguration = new { Name = "name-0", Cooldown = 0, MinEntities = 0 },
            LaunchConfiguration = new { Type = "launch_server", Args = new { Server = new { FlavorRef = "1", ImageRef = "i" } } },
        });
        var url = new Uri(node.Spec.Http, "v1.0/upgrade/groups");
        var reply = await NodeHttp.SendAsync(HttpMethod.Post, url, group, RequestTimeout, cancellation, ("Idempotency-Key", "name-0"));
        if (!reply.IsDone)
            throw new ClusterException($"Creating the group to rename got status {reply.Status}: {reply.Error}");
    }

    /// <summary>Sends an addition, which would create a group if the name were unknown.</summary>
    private static Task<int> ScaleAsync(NodeProcess node, int name, CancellationToken cancellation) =>
        PutAsync(node, $"v1/requests/name-{name}", new { GroupId = $"upgrade/name-{name}", Change = 1 }, cancellation);

    private static async Task<int> PutAsync(NodeProcess node, string route, object? body, CancellationToken cancellation) =>
        (await NodeHttp.SendAsync(
            HttpMethod.Put, new Uri(node.Spec.Http, route), body is null ? null : NodeHttp.Json(body), RequestTimeout, cancellation)).Status;
}
