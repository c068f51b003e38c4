using ActorDist.Autoscale.Groups;

namespace ActorDist.Node.Capabilities.Autoscale;

/// <summary>A rejected request, with a status code and an error type of Otter's API.</summary>
internal sealed class OtterRefusalException(int status, string type, string message) : Exception(message)
{
    public int Status => status;

    /// <summary>The error type, such as <c>NoSuchPolicyError</c>.</summary>
    public string Type => type;

    /// <summary>A field of the JSON body is invalid.</summary>
    public static OtterRefusalException Validation(string message) => new(StatusCodes.Status400BadRequest, "ValidationError", message);

    /// <summary>A query parameter is invalid.</summary>
    public static OtterRefusalException Query(string message) => new(StatusCodes.Status400BadRequest, "InvalidQueryArgument", message);

    /// <summary>There is no such group.</summary>
    public static OtterRefusalException NoSuchGroup() => Of(GroupOutcome.NoSuchGroup);

    /// <summary>There is no such policy.</summary>
    public static OtterRefusalException NoSuchPolicy() => Of(GroupOutcome.NoSuchPolicy);

    /// <summary>There is no such webhook.</summary>
    public static OtterRefusalException NoSuchWebhook() => Of(GroupOutcome.NoSuchWebhook);

    /// <summary>Maps the outcome of a rejected command to an HTTP error.</summary>
    public static OtterRefusalException Of(GroupOutcome outcome) => outcome switch
    {
        GroupOutcome.NoSuchGroup => NotFound("NoSuchScalingGroupError", "There is no such group."),
        GroupOutcome.NoSuchPolicy => NotFound("NoSuchPolicyError", "There is no such policy."),
        GroupOutcome.NoSuchWebhook => NotFound("NoSuchWebhookError", "There is no such webhook."),
        GroupOutcome.NoSuchServer => NotFound("ServerNotFoundError", "The group has no such server."),
        GroupOutcome.CooldownNotMet => Forbidden("CannotExecutePolicyError", "Cooldowns not met."),
        GroupOutcome.NoChange => Forbidden("CannotExecutePolicyError", "No change in servers"),
        GroupOutcome.Paused => Forbidden("GroupPausedError", "The group is paused."),
        GroupOutcome.NotEmpty => Forbidden("GroupNotEmptyError", "The group has servers, or its desired capacity is above 0."),
        GroupOutcome.BelowMin => Forbidden(
            "CannotDeleteServerBelowMinError", "Removing the server would take the group below its minimum."),
        GroupOutcome.TooManyPolicies => OverLimit(
            "PoliciesOverLimitError", $"A group can have at most {GroupLimits.MaxPolicies} policies."),
        GroupOutcome.TooManyWebhooks => OverLimit(
            "WebhooksOverLimitError", $"A policy can have at most {GroupLimits.MaxWebhooks} webhooks."),
        GroupOutcome.TooLarge => OverLimit(
            "DefinitionTooLargeError",
            $"A group's configuration, launch configuration, policies and webhooks must not exceed {GroupLimits.MaxDefinitionBytes} bytes "
            + "in total."),
        GroupOutcome.KeyReused => OverLimit("IdempotencyKeyReused", "The key was used for another request; use a new one."),
        GroupOutcome.KeyForgotten => new(
            StatusCodes.Status409Conflict,
            "IdempotencyKeyForgotten",
            $"The key is older than the {GroupLimits.MaxKeys} most recent keys, so its earlier outcome is unknown. This request was not "
            + "executed."),
        GroupOutcome.PolicyTypeFixed => Validation("The type of a policy cannot be changed."),
        GroupOutcome.MetricMissing => Validation("The policy requires a metric value. Add ?metric=NUMBER."),
        _ => Validation($"The group refused: {outcome}."),
    };

    private static OtterRefusalException NotFound(string type, string message) => new(StatusCodes.Status404NotFound, type, message);

    private static OtterRefusalException Forbidden(string type, string message) => new(StatusCodes.Status403Forbidden, type, message);

    private static OtterRefusalException OverLimit(string type, string message) =>
        new(StatusCodes.Status422UnprocessableEntity, type, message);
}
