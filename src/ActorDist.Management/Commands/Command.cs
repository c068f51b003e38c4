namespace ActorDist.Cluster.Commands;

/// <summary>A parsed and validated command line. It is never sent between processes.</summary>
/// <param name="Definition">The command's definition.</param>
/// <param name="Arguments">The switches and values as typed, without defaults. A flag has an empty value.</param>
public sealed record Command(CommandDefinition Definition, IReadOnlyList<(string Switch, string Value)> Arguments)
{
    /// <summary>The name of the command, for example <c>show</c>.</summary>
    public string Name => Definition.Name;

    /// <summary>
    /// Whether the client prints to a terminal. If not, a handler can skip reads that only <see cref="CommandResponse.OnTerminal"/> needs.
    /// </summary>
    internal bool IsForTerminal { get; init; }

    /// <summary>The idempotency key that the client generated. See <see cref="CommandArguments.IdempotencyKey"/>.</summary>
    internal string? OfferedKey { get; init; }
}
