namespace ActorDist.Autoscale.Groups;

/// <summary>The outcome of a group command.</summary>
public enum GroupOutcome : byte
{
    /// <summary>The command succeeded.</summary>
    Done,

    /// <summary>There is no such group, or it is being deleted.</summary>
    NoSuchGroup,

    /// <summary>A group with this ID already exists.</summary>
    GroupExists,

    /// <summary>The policy does not exist, or does not have the specified version.</summary>
    NoSuchPolicy,

    /// <summary>The policy has no such webhook.</summary>
    NoSuchWebhook,

    /// <summary>The group has no such server.</summary>
    NoSuchServer,

    /// <summary>A cooldown of the policy or the group has not passed.</summary>
    CooldownNotMet,

    /// <summary>The policy would change nothing.</summary>
    NoChange,

    /// <summary>The policy needs the value of a metric, and none was given.</summary>
    MetricMissing,

    /// <summary>The group is paused.</summary>
    Paused,

    /// <summary>Only a forced deletion may do this: the group has servers or a desired size above 0, or the server is protected.</summary>
    NotEmpty,

    /// <summary>Removing the server would take the group below its minimum.</summary>
    BelowMin,

    /// <summary>The command would exceed the limit of policies per group.</summary>
    TooManyPolicies,

    /// <summary>The command would exceed the limit of webhooks per policy.</summary>
    TooManyWebhooks,

    /// <summary>The group's definitions or state would exceed their size limit.</summary>
    TooLarge,

    /// <summary>A policy's type cannot be changed.</summary>
    PolicyTypeFixed,

    /// <summary>The idempotency key was used for another request.</summary>
    KeyReused,

    /// <summary>The command was rejected because its idempotency key is too old to check for an earlier use.</summary>
    KeyForgotten,

    /// <summary>The scheduled run has already fired.</summary>
    AlreadyFired,

    /// <summary>A newer owner has claimed the group, so the fencing token is stale.</summary>
    Fenced,

    /// <summary>The command is based on an outdated state of the group.</summary>
    Superseded,
}
