namespace ActorDist.Cluster.Commands;

/// <summary>Defines one argument of a command.</summary>
/// <param name="Name">The name in help and in <see cref="CommandArguments"/>, for example <c>address</c>.</param>
/// <param name="Description">One line for help.</param>
/// <param name="Switch">The switch and its aliases, for example <c>-a</c>, <c>-A</c>, <c>--address</c>.</param>
/// <param name="IsMandatory">Whether the argument is required.</param>
/// <param name="AllowsMultiple">Whether the switch may be repeated.</param>
/// <param name="TakesValue">False for a flag such as <c>--wait</c>.</param>
/// <param name="DefaultValues">Suggested values for completion. The first is the default.</param>
public sealed record ArgumentDefinition(
    string Name,
    string Description,
    IReadOnlyList<string> Switch,
    bool IsMandatory,
    bool AllowsMultiple,
    bool TakesValue,
    IReadOnlyList<string> DefaultValues)
{
    /// <summary>Whether this is an idempotency key that pbm generates if the user gives none.</summary>
    internal bool IsGeneratedKey { get; init; }
}
