using System.Text.Json.Nodes;
using ActorDist.NodeVerification.Workloads.Scripted;

namespace ActorDist.NodeVerification.Workloads.Groups;

/// <summary>
/// Cuts a group's history at the backup and continues it on the restored cluster. The model must explain both parts as one history.
/// Each check returns the violation, or null.
/// </summary>
internal sealed class RestoredGroup(Script script, GroupTenant tenant, GroupTraffic original, GroupCloud cloud)
{
    public const string Check = "restored groups";

    private const int Steps = 6;

    /// <summary>When both groups existed, on the run's clock.</summary>
    public long Created { get; set; } = long.MaxValue;

    /// <summary>When the first deletion was sent.</summary>
    public long Deleting { get; set; } = long.MaxValue;

    /// <summary>When both deletions had been acknowledged.</summary>
    public long Deleted { get; set; } = long.MaxValue;

    private string Path => $"{tenant.Groups}/{tenant.GroupId}";

    /// <summary>Reads the groups while they are on hold, resends the old operations, and sends new ones.</summary>
    public async Task<string?> ResumeAsync(RestorePoint point)
    {
        if (point.Ended < tenant.Began)
            return (await script.GetAsync(tenant.Groups)).Json["groups"] is JsonArray { Count: 0 } ? null : "a later group was restored";
        if (Deleted < point.Began)
            return null;
        if (!IsAlive(point) && script.Place.Faults.Waives(Exemption.ChangingGroup))
        {
            script.Place.Checks.Add(Check, isWaived: true);
            return null;
        }

        var traffic = original.Rewind(point.Began / 1e9, point.Ended / 1e9);
        await traffic.ShowAsync(script);
        if (await traffic.FindUnlistedAsync(script) is { } unlisted)
            return unlisted;

        // Compare the protections first, because a resend would repair a lost one.
        var facts = await cloud.FactsAsync();
        var (audit, servers) = (new ServerAudit(traffic.Calls(), facts), await ServersAsync());
        if (servers.Find(each => !audit.AllowsProtection(each.Id, each.IsProtected, tenant.Now)) is ({ } id, var isProtected))
            return $"the server {id} is {(isProtected ? "" : "not ")}protected, unlike at the time of the backup";
        await traffic.ResendAsync(script);
        await traffic.ShowAsync(script);
        for (var step = 0; step < Steps; step++)
            await traffic.StepAsync(script);
        // Settle the new requests too, or one could apply after the adoption.
        await traffic.ResendAsync(script, onlyUnanswered: true);
        await traffic.ShowAsync(script);

        // Schedules are late after the outage, and a group on hold may count any of the servers that it ever had.
        var model = new GroupModel(
            traffic.ClocksAgreeUntil, _ => double.MaxValue, (_, size) => Enumerable.Range(0, facts.Servers.Count + 1).Append(size));
        var search = new GroupSearch(model, traffic.Calls());
        var violation = search.Run(GroupTenant.Group, tenant.NewNeighbour);
        script.Place.Checks.Add(Check, isWaived: search.GaveUp);
        RestoredWorkload.Count(script.Place.Checks, search.GaveUp ? "The search for an order of a group's events gave up." : null);
        return violation?.Problem;
    }

    /// <summary>After <c>backup finish</c>, deleted groups must disappear, and a live one must converge.</summary>
    public async Task<string?> CheckAdoptedAsync(RestorePoint point)
    {
        if (Deleted < point.Began)
        {
            return await WorkloadPlace.EventuallyAsync(
                async () => await tenant.RemainsAsync(tenant.GroupId) ?? await tenant.RemainsAsync(tenant.NeighbourId));
        }

        if (!IsAlive(point))
            return null;
        script.Expect("the status of resuming the group", 204, (await script.PostAsync($"{Path}/resume")).Status);
        return await WorkloadPlace.EventuallyAsync(async () => await cloud.IdleServerAsync() ?? await CompareServersAsync());
    }

    private bool IsAlive(RestorePoint point) => Created < point.Began && point.Ended < Deleting;

    private async Task<string?> CompareServersAsync()
    {
        var size = (int)(await script.GetAsync($"{Path}/state")).Json["group"]!["desiredCapacity"]!;
        var known = await ServersAsync();
        var running = (await script.Cloud!.ServersAsync($"{tenant.Name}/{tenant.GroupId}", CancellationToken.None))
            .Select(server => server.Id).ToHashSet(StringComparer.Ordinal);
        return running.SetEquals(known.Select(each => each.Id)) && running.Count == Math.Max(size, known.Count(each => each.IsProtected))
            ? null
            : $"the group of size {size} lists [{string.Join(", ", known)}], and the cloud runs [{string.Join(", ", running)}]";
    }

    private async Task<List<(string Id, bool IsProtected)>> ServersAsync() =>
    [
        .. (await script.GetAsync($"{Path}/servers")).Json["servers"]!.AsArray().Where(server => !(bool)server!["leaving"]!)
            .Select(server => ($"{server!["id"]}", (bool)server["protected"]!)),
    ];
}
