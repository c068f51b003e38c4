using System.Text.Json.Nodes;

namespace ActorDist.Autoscale.Cloud.OpenStack;

/// <summary>
/// Converts servers to and from Nova's JSON. Group membership is stored in metadata, because server names are not unique.
/// </summary>
internal static class ServerMetadata
{
    /// <summary>The metadata key that holds the server's group.</summary>
    public const string GroupKey = "actordist:group";

    /// <summary>The metadata key that holds the server's <see cref="OwnerMark"/>.</summary>
    public const string ClusterKey = "actordist:cluster";

    private const string TokenKey = "actordist:token";
    private const string LabelKey = "actordist:label";

    /// <summary>Nova's bulk creation fields. They are stripped so that each request creates exactly one server.</summary>
    private static readonly string[] Several = ["min_count", "max_count", "return_reservation_id"];

    /// <summary>Builds the body of a create request. Returns null if the launch configuration has no <c>args.server</c>.</summary>
    public static JsonObject? Request(string group, ServerOrder order, OwnerMark? owner)
    {
        if (JsonNode.Parse(order.Launch)?["args"]?["server"]?.DeepClone() is not JsonObject server)
            return null;
        foreach (var name in Several)
            server.Remove(name);
        if (server["metadata"] is not JsonObject metadata)
            server["metadata"] = metadata = [];
        server["name"] = order.Name;
        server["networks"] ??= "auto";
        metadata[GroupKey] = group;
        metadata[TokenKey] = order.Token;
        metadata[LabelKey] = new ServerLabel(order.LaunchVersion, order.Balancing).ToString();
        if (owner is not null)
            metadata[ClusterKey] = owner.ToString();
        return new JsonObject { ["server"] = server };
    }

    /// <summary>The group in a server's metadata, or null. A member that has lost its metadata can be recognized only by its ID.</summary>
    public static string? GroupOf(JsonObject server) => (string?)server["metadata"]?[GroupKey];

    public static OwnerMark? OwnerOf(JsonObject server) => OwnerMark.Parse((string?)server["metadata"]?[ClusterKey]);

    /// <summary>
    /// Whether a recorded server has left its group. Disowning removes only the group key. If the token is missing too, the metadata was
    /// overwritten, for example by a rebuild, and the server is still a member.
    /// </summary>
    public static bool HasLeft(JsonObject server, string group) =>
        GroupOf(server) is { } own ? !string.Equals(own, group, StringComparison.Ordinal) : server["metadata"]?[TokenKey] is not null;

    /// <summary>Whether the server's Nova cell is down. Nova lists such servers without metadata, so their group is unknown.</summary>
    public static bool IsOutOfReach(JsonObject server) => server["metadata"] is null;

    public static CloudServer Read(JsonObject server)
    {
        var metadata = server["metadata"]!;
        var label = ServerLabel.Parse((string?)metadata[LabelKey] ?? "");
        return new CloudServer(
            (string)server["id"]!,
            StatusOf(server),
            (string?)metadata[TokenKey] ?? "",
            ((DateTimeOffset)server["created"]!).ToUnixTimeMilliseconds(),
            label.LaunchVersion)
        {
            Group = GroupOf(server) ?? "",
            Owner = OwnerOf(server),
            Name = (string?)server["name"] ?? "",
            Balancing = label.Balancing,
            Fault = (string?)server["fault"]?["message"] ?? "",
        };
    }

    public static ServerStatus StatusOf(JsonObject server) => ServerStatuses.Parse((string?)server["status"] ?? "");
}
