using ActorDist.Management.Commands;

namespace ActorDist.Cluster.Commands;

/// <summary>One command of a palette, as shown in help and checked by <see cref="CommandParser"/>.</summary>
/// <param name="Name">Kebab-case name, for example <c>down-unreachable</c>.</param>
/// <param name="Description">One line for help.</param>
/// <param name="Arguments">The arguments, in the order shown in help.</param>
/// <param name="IsStreaming">True for a streaming or long-running command, to which the client applies no default timeout.</param>
public sealed record CommandDefinition(string Name, string Description, IReadOnlyList<ArgumentDefinition> Arguments, bool IsStreaming)
{
    /// <summary>The arguments by <see cref="ArgumentDefinition.Name"/>.</summary>
    public IReadOnlyDictionary<string, ArgumentDefinition> ArgumentsByName { get; } =
        Arguments.ToDictionary(a => a.Name, StringComparer.Ordinal);
}
