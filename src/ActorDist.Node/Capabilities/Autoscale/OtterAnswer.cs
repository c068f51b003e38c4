using System.Text;
using System.Text.Json.Nodes;
using System.Xml.Linq;
using ActorDist.Autoscale.Groups;
using ActorDist.Node.Http;

namespace ActorDist.Node.Capabilities.Autoscale;

/// <summary>
/// Writes autoscale responses. Otter clients, recognized by their X-Auth-Token header, get absolute URLs in links. Other clients get paths,
/// which work on any node.
/// </summary>
internal static class OtterAnswer
{
    private static readonly XNamespace Limits = "http://docs.openstack.org/common/api/v1.0";

    public static Task WriteAsync(HttpContext http, int status, JsonObject body)
    {
        if (IsOfOtter(http))
            Complete(http, body);
        return NodeJson.WriteAsync(http, status, body);
    }

    /// <summary>Sets the Location header for a created resource.</summary>
    public static void Locate(HttpContext http, string path) => http.Response.Headers.Location = IsOfOtter(http) ? Origin(http) + path : path;

    /// <summary>Writes the limits as JSON, or as XML if the Accept header asks for it.</summary>
    public static Task WriteLimitsAsync(HttpContext http)
    {
        (string Name, int Value)[] limits =
        [
            ("maxGroups", GroupLimits.MaxGroups),
            ("maxPoliciesPerGroup", GroupLimits.MaxPolicies),
            ("maxWebhooksPerPolicy", GroupLimits.MaxWebhooks),
        ];
        if (!http.Request.Headers.Accept.ToString().Contains("xml", StringComparison.OrdinalIgnoreCase))
        {
            return WriteAsync(http, StatusCodes.Status200OK, new JsonObject
            {
                ["limits"] = new JsonObject
                {
                    ["rate"] = new JsonArray(),
                    ["absolute"] = new JsonObject(limits.Select(limit => KeyValuePair.Create(limit.Name, (JsonNode?)limit.Value))),
                },
            });
        }

        var xml = new XElement(Limits + "limits", new XElement(
            Limits + "absolute",
            limits.Select(limit => new XElement(Limits + "limit", new XAttribute("name", limit.Name), new XAttribute("value", limit.Value)))));
        http.Response.ContentType = "application/xml";
        return http.Response.WriteAsync($"""<?xml version="1.0" encoding="UTF-8"?>{xml.ToString(SaveOptions.DisableFormatting)}""", Encoding.UTF8, http.RequestAborted);
    }

    private static bool IsOfOtter(HttpContext http) => http.Request.Headers.ContainsKey(TokenGuard.OtterHeader);

    private static string Origin(HttpContext http) => OriginGuard.PublicOrigin(http);

    private static void Complete(HttpContext http, JsonNode? node)
    {
        if (node is JsonArray list)
        {
            foreach (var item in list)
                Complete(http, item);
        }
        else if (node is JsonObject fields)
        {
            if (fields.Count == 2 && fields["rel"] is not null && (string?)fields["href"] is ['/', ..] path)
                fields["href"] = Origin(http) + path;
            foreach (var (_, field) in fields)
                Complete(http, field);
        }
    }
}
