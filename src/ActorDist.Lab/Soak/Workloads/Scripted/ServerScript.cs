using ActorDist.Testbed.Cloud;

namespace ActorDist.Lab.Soak.Workloads.Scripted;

/// <summary>A group converges after each change. The cloud must then show that the right server left, and that new ones have the current launch configuration.</summary>
internal sealed class ServerScript(Script script, ScriptedGroup group, CloudClient cloud, bool isNewestFirst)
{
    private const int Changes = 8;

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    private readonly List<string> _disowned = [];
    private IReadOnlyList<CloudServer> _servers = [];
    private string? _protected;
    private int _size = ScriptedGroup.Min;
    private int _port = ScriptedGroup.FirstPort;

    public static async Task RunAsync(Script script)
    {
        var order = script.Any("oldest-first", "oldest-launch-first", "newest-first", "newest-first");
        if (script.Cloud is { } cloud)
            await new ServerScript(script, await ScriptedGroup.CreateAsync(script, "servers", order), cloud, order is "newest-first").PlayAsync();
    }

    private static string Sorted(IEnumerable<string> ids) => string.Join(", ", ids.Order(StringComparer.Ordinal));

    private async Task PlayAsync()
    {
        await ConvergeAsync();
        await group.DoAsync(HttpMethod.Delete, $"/servers/{_servers[0].Id}?replace=false", 403);
        for (var change = 0; change < Changes; change++)
            await (_size <= 2 ? GrowAsync() : script.Any(ShrinkAsync, RemoveAsync)());
        await group.DeleteAsync();
        script.AtTheEnd(async () =>
            await cloud.ServersAsync(group.Key, CancellationToken.None) is [var server, ..] ? $"the deleted group still has the server {server.Id}" : null);
    }

    private async Task GrowAsync()
    {
        await group.DoAsync(HttpMethod.Put, "/launch", 204, ScriptedGroup.Launch(script, ++_port));
        await ScaleAsync(3);
        await ConvergeAsync();
    }

    private async Task ShrinkAsync()
    {
        var line = (isNewestFirst ? _servers.OrderByDescending(each => each.Created) : _servers.OrderBy(each => each.Created)).ToList();
        if (script.Any(true, false))
        {
            var isProtected = line.Exists(IsProtected);
            await group.DoAsync(isProtected ? HttpMethod.Delete : HttpMethod.Put, $"/servers/{(isProtected ? _protected : line[0].Id)}/protection", 204);
            _protected = isProtected ? null : line[0].Id;
        }

        line.RemoveAll(IsProtected);
        await ScaleAsync(-1);
        await ConvergeAsync([.. line.Where(each => each.Created == line[0].Created).Select(each => each.Id)]);

        bool IsProtected(CloudServer server) => server.Id.Equals(_protected, StringComparison.Ordinal);
    }

    private async Task RemoveAsync()
    {
        var (id, replace, purge) = (script.Any(_servers).Id, script.Any(true, false), script.Any(true, false));
        await group.DoAsync(HttpMethod.Delete, $"/servers/{id}?replace={replace}&purge={purge}", 202);
        _size -= replace ? 0 : 1;
        if (!purge)
            _disowned.Add(id);
        await ConvergeAsync(id);
        var ledger = await cloud.LedgerAsync(group.Key, CancellationToken.None);
        script.Expect($"the deletion of {id}", purge, ledger.Any(entry => (entry.Action, entry.Server) == ("deleted", id)));
    }

    private async Task ScaleAsync(int change)
    {
        await group.DoAsync(HttpMethod.Post, "/scale", 202, new { change });
        _size += change;
    }

    /// <summary>Waits until one of the candidates, if any, has left. Faults may delay that, so only the final check has a deadline.</summary>
    private async Task ConvergeAsync(params string[] candidates)
    {
        while (await script.NextAsync(int.MaxValue, Interval))
        {
            if (await CompareAsync(candidates) is null)
                return;
        }

        script.AtTheEnd(() => CompareAsync(candidates));
        throw new ScriptEndedException();
    }

    /// <summary>Returns what has yet to converge, or else null after noting the new servers.</summary>
    private async Task<string?> CompareAsync(string[] candidates)
    {
        var servers = await cloud.ServersAsync(group.Key, CancellationToken.None);
        var (before, now) = (_servers.Select(each => each.Id).ToList(), servers.Select(each => each.Id).ToList());
        var gone = before.FindAll(id => !now.Contains(id));
        if (gone.Count > 0)
            script.Require(gone is [var id] && candidates.Contains(id, StringComparer.Ordinal), $"[{Sorted(gone)}] left the group instead of one of [{Sorted(candidates)}]");
        if (now.Count != _size || (candidates.Length > 0 && gone.Count == 0))
            return $"the cloud has [{Sorted(now)}], but the model has {_size} servers after the removal of one of [{Sorted(candidates)}]";
        var active = Sorted(((await group.StateAsync())?["active"]?.AsArray() ?? []).Select(each => $"{each!["id"]}"));
        if (!active.Equals(Sorted(now), StringComparison.Ordinal))
            return $"the group reports [{active}] as active, but the cloud has [{Sorted(now)}]";

        var backends = (await cloud.NodesAsync(script.Name, CancellationToken.None)).Where(node => !_disowned.Contains(node.Server)).ToList();
        script.Expect("the load balancer's list of servers", active, Sorted(backends.Select(node => node.Server)));
        foreach (var node in backends.Where(node => !before.Contains(node.Server)))
            script.Expect($"the port of the new server {node.Server}", _port, node.Port);
        _servers = servers;
        return null;
    }
}
