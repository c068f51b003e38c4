using ActorDist.Autoscale.Tenants;

namespace ActorDist.Autoscale.GroupAccess.Naming;

/// <summary>Lists the groups of all tenants as <c>TENANT/ID</c>, with a bounded number of keys from each.</summary>
/// <remarks>
/// To list a key, every replica reads that group from its disk. A tenant's own list is one small register, but each tenant needs its own
/// read. So the listing takes small tenants from a page of keys, and skips over a large one by reading its list.
/// </remarks>
internal sealed class GroupListing(GroupReads reads)
{
    /// <summary>A tenant with this many keys at the end of a page counts as large.</summary>
    private const int ShortPage = 16;

    /// <summary>Follows a page that ended among small tenants, because more of them are likely to come.</summary>
    private const int LongPage = 256;

    /// <summary>The result may include groups that are being created or deleted.</summary>
    public async Task<List<string>> ListAsync(string exceptTenant)
    {
        List<string> groups = [];
        var after = "";
        var pageSize = ShortPage;
        while (true)
        {
            var page = await reads.ListAsync(after, pageSize);
            groups.AddRange(page);
            if (page.Length < pageSize)
                break;

            if (LargeTenantAtEndOf(page) is not { } tenant)
            {
                after = page[^1];
                pageSize = LongPage;
                continue;
            }

            after = $"{tenant}/{Guid.AllBitsSet}";
            pageSize = ShortPage;
            if (!string.Equals(tenant, exceptTenant, StringComparison.Ordinal))
                groups.AddRange(await ListTenantAsync(tenant));
        }

        var excluded = $"{exceptTenant}/";
        groups.RemoveAll(group => group.StartsWith(excluded, StringComparison.Ordinal));
        return [.. groups.Distinct(StringComparer.Ordinal)];
    }

    private static string? LargeTenantAtEndOf(string[] page)
    {
        var last = TenantOf(page[^1]);
        var isLarge = string.Equals(last, TenantOf(page[^ShortPage]), StringComparison.Ordinal);
        return isLarge ? last : null;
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
