using System.Text.Json.Nodes;
using ActorDist.Autoscale.Groups;

namespace ActorDist.Node.Http.Bodies;

/// <summary>
/// Writes errors in Otter's format: <c>{"error": {"type", "code", "message", "details"}}</c>. The message names the resource, and the
/// details suggest a fix.
/// </summary>
internal static class OtterError
{
    /// <summary>Whether the request is for the Otter API, whose clients expect this error format.</summary>
    public static bool IsRead(HttpRequest request) => request.Path.StartsWithSegments("/v1.0", StringComparison.OrdinalIgnoreCase);

    /// <summary>Writes an error. For known types, such as <c>NoSuchPolicyError</c>, the message is built from the request path.</summary>
    public static Task WriteAsync(HttpContext http, int status, string type, string message, string? details = null)
    {
        var (text, usualDetails) = Words(http, type, message);
        return NodeJson.WriteAsync(http, status, new JsonObject
        {
            ["error"] = new JsonObject { ["type"] = type, ["code"] = status, ["message"] = text, ["details"] = details ?? usualDetails },
        });
    }

    /// <summary>Writes an error from middleware, such as the token guard. The type is derived from the status.</summary>
    public static Task WriteAsync(HttpContext http, int status, string message) => WriteAsync(http, status, TypeOf(status), message);

    private static string TypeOf(int status) => status switch
    {
        StatusCodes.Status401Unauthorized => "Unauthorized",
        StatusCodes.Status403Forbidden => "Forbidden",
        StatusCodes.Status413PayloadTooLarge => "RequestTooLarge",
        StatusCodes.Status428PreconditionRequired => "IdempotencyKeyRequired",
        StatusCodes.Status503ServiceUnavailable => "ServiceUnavailable",
        >= StatusCodes.Status500InternalServerError => "InternalError",
        _ => "ValidationError",
    };

    private static (string Message, string Details) Words(HttpContext http, string type, string message)
    {
        var policy = Part("policyId");
        var group = $"group {Part("groupId")} of tenant {Part("tenant")}";
        return type switch
        {
            "NoSuchScalingGroupError" => ($"There is no {group}.", ""),
            "NoSuchPolicyError" => ($"There is no policy {policy} in {group}.", ""),
            "NoSuchWebhookError" => ($"There is no webhook {Part("webhookId")} of policy {policy} in {group}.", ""),
            "ServerNotFoundError" => ($"There is no server {Part("serverId")} in {group}.", ""),
            "CannotExecutePolicyError" => ($"Policy {policy} of {group} was not executed: {message}", ""),
            "GroupPausedError" => ($"The {group} is paused.", "Resume it: POST .../resume."),
            "GroupNotEmptyError" => (
                $"The {group} has servers, or its desired capacity is above 0.",
                "Set minEntities and maxEntities to 0 first, or add ?force=true."),
            "CannotDeleteServerBelowMinError" => (
                $"Without server {Part("serverId")} the {group} would be below its minimum.", "Lower minEntities, or add ?replace=true."),
            "ScalingGroupOverLimitError" => ($"Tenant {Part("tenant")} has {GroupLimits.MaxGroups} groups, which is the limit.", "Delete one that is not needed."),
            _ => (message, ""),
        };

        string Part(string name) => Uri.UnescapeDataString(http.Request.RouteValues[name] as string ?? "");
    }
}
