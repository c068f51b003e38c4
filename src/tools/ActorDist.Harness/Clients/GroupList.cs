namespace ActorDist.Harness.Clients;

/// <summary>The answer of /cluster/groups.</summary>
internal sealed record GroupList(IReadOnlyList<ListedGroup> Groups);

/// <summary>A group's <c>TENANT/ID</c>, and its name.</summary>
internal sealed record ListedGroup(string Group, string Name)
{
    public bool Has(string nameOrId) =>
        string.Equals(Name, nameOrId, StringComparison.Ordinal) || Group.EndsWith($"/{nameOrId}", StringComparison.Ordinal);
}
