namespace ActorDist.Autoscale.Groups;

/// <summary>A group's size limits and scaling options (Otter's <c>groupConfiguration</c>).</summary>
/// <param name="Name">The display name. It need not be unique.</param>
/// <param name="CooldownSeconds">The minimum time between two scaling actions on the group.</param>
/// <param name="MinEntities">The minimum number of servers.</param>
/// <param name="MaxEntities">The maximum number of servers.</param>
/// <param name="Order">The order in which scale-in removes servers.</param>
/// <param name="Metadata">User-defined key-value pairs.</param>
public sealed record GroupConfiguration(
    string Name,
    int CooldownSeconds,
    int MinEntities,
    int MaxEntities,
    DeletionOrder Order,
    IReadOnlyList<KeyValuePair<string, string>> Metadata);
