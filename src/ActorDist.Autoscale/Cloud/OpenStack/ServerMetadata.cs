using System.Text.Json.Nodes;

namespace ActorDist.Autoscale.Cloud.OpenStack;

/// <summary>Servers as Nova is sent and lists them. Metadata of each says whose it is; its name, which others may have too, says nothing.</summary>
internal static class ServerMetadata
{
    /// <summary>The metadata's key of the group.</summary>
    public const string GroupKey = "actordist:group";

    private const string TokenKey = "actordist:token";
    private const string LabelKey = "actordist:label";

    /// <summary>Fields of a request that would make several servers of one creation: how many there are, the group says.</summary>
    private static readonly string[] Several = ["min_count", "max_count", "return_reservation_id"];

    /// <summary>The body that creates a server of a launch configuration; null where that has no <c>args.server</c>.</summary>
    public static JsonObject? Request(string group, ServerOrder order)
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
        return new JsonObject { ["server"] = server };
    }

    /// <summary>The group of a listed server; null where it has none. One without metadata is known by its ID only.</summary>
    public static string? GroupOf(JsonObject server) => (string?)server["metadata"]?[GroupKey];

    /// <summary>
    /// Whether a recorded server has left its group. Disowning removes only the group key. If the token is missing too, the metadata was
    /// overwritten, for example by a rebuild, and the server is still a member.
    /// </summary>
    public static bool HasLeft(JsonObject server, string group) =>
        GroupOf(server) is { } own ? !string.Equals(own, group, StringComparison.Ordinal) : server["metadata"]?[TokenKey] is not null;

    /// <summary>Whether a server lies in a part of the cloud that is down: then it is listed without what says whose it is.</summary>
    public static bool IsOutOfReach(JsonObject server) => server["metadata"] is null;

    /// <summary>A listed server.</summary>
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
            Balancing = label.Balancing,
            Fault = (string?)server["fault"]?["message"] ?? "",
        };
    }

    /// <summary>Its state.</summary>
    public static ServerStatus StatusOf(JsonObject server) => ServerStatuses.Parse((string?)server["status"] ?? "");
}
