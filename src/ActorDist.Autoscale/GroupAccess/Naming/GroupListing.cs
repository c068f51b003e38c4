using ActorDist.Autoscale.Tenants;

namespace ActorDist.Autoscale.GroupAccess;

/// <summary>Lists the groups of all tenants as <c>TENANT/ID</c>, in at most two round trips per tenant.</summary>
/// <remarks>
/// To list a key, every replica reads that group from its disk. A tenant's own list is one small register, but each tenant needs its own
/// read. So the listing takes small tenants from a page of keys, and skips over a large one by reading its list.
/// </remarks>
internal sealed class GroupListing(GroupReads reads)
{
    private const int PageSize = 64;

    /// <summary>The result may include groups that are being created or deleted.</summary>
    public async Task<List<string>> ListAsync(string exceptTenant)
    {
        List<string> groups = [];
        var after = "";
        while (true)
        {
            var page = await reads.ListAsync(after, PageSize);
            groups.AddRange(page);
            if (page.Length < PageSize)
                break;

            after = page[^1];
            if (TenantOf(after) is not { } tenant)
                continue;

            after = $"{tenant}/{Guid.AllBitsSet}";
            if (!string.Equals(tenant, exceptTenant, StringComparison.Ordinal))
                groups.AddRange(await ListTenantAsync(tenant));
        }

        var excluded = $"{exceptTenant}/";
        groups.RemoveAll(group => group.StartsWith(excluded, StringComparison.Ordinal));
        return [.. groups.Distinct(StringComparer.Ordinal)];
    }

    /// <summary>Null for a malformed key. A command for a group that does not exist can leave one behind.</summary>
    private static string? TenantOf(string group)
    {
        if (group.Split('/') is not [var tenant, var id])
            return null;

        var isWellFormed = TenantStateMachine.IsValid(tenant) && Guid.TryParseExact(id, "D", out _);
        return isWellFormed ? tenant : null;
    }

    private async Task<IEnumerable<string>> ListTenantAsync(string tenant)
    {
        var listed = await reads.ListTenantAsync(tenant);
        return listed.Select(group => $"{tenant}/{group.Id}");
    }
}
