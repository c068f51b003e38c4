using System.Text.Json.Nodes;

namespace ActorDist.Client;

/// <summary>One node's answer to <c>GET /cluster/members</c>.</summary>
/// <param name="source">The address that was asked.</param>
/// <param name="json">The body of its answer.</param>
internal sealed class MemberList(Uri source, JsonObject json)
{
    public const string Route = "cluster/members";

    /// <summary>The name of the node that answered, or null if it is not a member.</summary>
    public string? SourceName => Self?["name"]?.ToString();

    /// <summary>The addresses that the members advertise.</summary>
    public IEnumerable<Uri> Addresses => Members.Select(AddressOf).OfType<Uri>();

    private IEnumerable<JsonObject> Members => (json["members"] as JsonArray)?.OfType<JsonObject>() ?? [];

    private JsonObject? Self => Members.FirstOrDefault(member => JsonNode.DeepEquals(member["node"], json["selfNode"]));

    /// <summary>
    /// Whether an advertised address should lead to the same node from here as it does from the cluster. Behind a tunnel or a proxy,
    /// 127.0.0.1 and private addresses are other machines.
    /// </summary>
    public bool IsValidHere(Uri address)
    {
        var certificateProvesHost = Connections.UsesTls(address) && !address.IsLoopback;
        return certificateProvesHost || WasReachedDirectly();
    }

    private bool WasReachedDirectly()
    {
        var advertised = AddressOf(Self);
        if (advertised is null || advertised.Port != source.Port)
            return false;

        if (source.Host is "localhost")
            return advertised.IsLoopback;

        return string.Equals(advertised.Host, source.Host, StringComparison.OrdinalIgnoreCase);
    }

    private Uri? AddressOf(JsonObject? member) =>
        Uri.TryCreate($"{source.Scheme}://{member?["http"]}", UriKind.Absolute, out var address) ? address : null;
}
