using ActorDist.Cluster.Registers.Receipts;

namespace ActorDist.Node.Http.Description;

/// <summary>What a request may carry beside its path: a part of the query, or a header.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Description">What it does.</param>
/// <param name="IsHeader">Whether it is a header.</param>
/// <param name="Type">The type in JSON schema: string, integer or boolean.</param>
public sealed record RouteInput(string Name, string Description, bool IsHeader = false, string Type = "string")
{
    /// <summary>Names a change across retries.</summary>
    public static RouteInput IdempotencyKey { get; } = Header(
        RegisterHeaders.IdempotencyKeyName, $"An idempotency key: {ReceiptSettings.Promise}.");

    /// <summary>The values that it takes; empty for any.</summary>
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
