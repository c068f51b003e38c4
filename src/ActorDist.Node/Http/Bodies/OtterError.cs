using System.Text.Json.Nodes;
using ActorDist.Autoscale.Groups;

namespace ActorDist.Node.Http.Autoscale;

/// <summary>
/// Errors as Otter's published API has them: <c>{"error": {"type", "code", "message", "details"}}</c>. The message says which group, policy or server was
/// meant; details say what can be done.
/// </summary>
internal static class OtterError
{
    /// <summary>Whether a path is one of Otter's, so that its clients read the error.</summary>
    public static bool IsRead(HttpRequest request) => request.Path.StartsWithSegments("/v1.0", StringComparison.OrdinalIgnoreCase);

    /// <summary>Answers with an error.</summary>
    /// <param name="http">The request, whose path names what was meant.</param>
    /// <param name="status">The status code.</param>
    /// <param name="type">The type, such as <c>NoSuchPolicyError</c>.</param>
    /// <param name="message">What is wrong, as far as the path does not say it.</param>
    public static Task WriteAsync(HttpContext http, int status, string type, string message)
    {
        var (text, details) = Words(http, type, message);
        return NodeJson.WriteAsync(http, status, new JsonObject
        {
            ["error"] = new JsonObject { ["type"] = type, ["code"] = status, ["message"] = text, ["details"] = details },
        });
    }

    /// <summary>An error of whoever stands before the groups, such as the guard of the token.</summary>
    public static Task WriteAsync(HttpContext http, int status, string message) => WriteAsync(http, status, TypeOf(status), message);

    private static string TypeOf(int status) => status switch
    {
        StatusCodes.Status401Unauthorized => "Unauthorized",
        StatusCodes.Status403Forbidden => "Forbidden",
        StatusCodes.Status413PayloadTooLarge => "RequestTooLarge",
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
