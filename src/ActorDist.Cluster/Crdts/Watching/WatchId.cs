using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Akka.Cluster;

namespace ActorDist.Cluster.Crdts.Watching;

/// <summary>
/// The ID of a watch's message: a hash of the value, then a hash of the node that showed it. The whole has 16 hexadecimal digits.
/// </summary>
/// <param name="Value">Lets a resumed watch skip the value that the client already has.</param>
/// <param name="Node">Lets a resumed watch fetch the updates that only this node incarnation has.</param>
internal sealed record WatchId(string Value, string Node)
{
    public const int Length = ValueDigits + NodeDigits;

    private const int ValueDigits = 10;
    private const int NodeDigits = 6;

    public static WatchId Deletion { get; } = new(new string('0', ValueDigits), new string('0', NodeDigits));

    /// <summary>Returns null if the text is no ID.</summary>
    public static WatchId? Parse(string text) =>
        text.Length == Length && text.All(char.IsAsciiHexDigitLower) ? new WatchId(text[..ValueDigits], text[ValueDigits..]) : null;

    public static WatchId Of(JsonNode? value, UniqueAddress? node) => new(Hash(value?.ToJsonString(), ValueDigits), HashOf(node));

    public bool HasValueOf(WatchId? other) => string.Equals(Value, other?.Value, StringComparison.Ordinal);

    public bool IsFrom(UniqueAddress node) => string.Equals(Node, HashOf(node), StringComparison.Ordinal);

    public override string ToString() => Value + Node;

    private static string HashOf(UniqueAddress? node) => Hash(node?.ToString(), NodeDigits);

    private static string Hash(string? text, int digits) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text ?? "")))[..digits];
}
