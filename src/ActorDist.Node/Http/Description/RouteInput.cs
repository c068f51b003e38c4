using ActorDist.Cluster.Registers.Idempotency;

namespace ActorDist.Node.Http.Description;

/// <summary>A query parameter or header of a route. Its JSON schema type is string, integer or boolean.</summary>
internal sealed record RouteInput(string Name, string Description, bool IsHeader = false, string Type = "string")
{
    /// <summary>The header that makes retries of a write safe.</summary>
    public static RouteInput IdempotencyKey { get; } = Header(
        RegisterHeaders.IdempotencyKeyName, $"An idempotency key: {IdempotencySettings.Promise}.");

    /// <summary>The allowed values, or empty to allow any.</summary>
    public IReadOnlyList<string> Values { get; private init; } = [];

    /// <summary>Text in the query.</summary>
    public static RouteInput Query(string name, string description, params IReadOnlyList<string> values) => new(name, description) { Values = values };

    /// <summary>A whole number in the query.</summary>
    public static RouteInput Whole(string name, string description) => new(name, description, Type: "integer");

    /// <summary>A boolean in the query; see <see cref="QuerySwitch"/>.</summary>
    public static RouteInput Switch(string name, string description) => new(name, description, Type: "boolean");

    /// <summary>A header.</summary>
    public static RouteInput Header(string name, string description) => new(name, description, IsHeader: true);
}
