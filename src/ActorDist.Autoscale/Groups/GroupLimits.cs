namespace ActorDist.Autoscale.Groups;

/// <summary>
/// The limits on groups and tenants. The counts follow Otter. The byte limits ensure that a group fits in one register
/// (<see cref="Core.StateMachines.RegisterState.MaxContentBytes"/>).
/// </summary>
internal static class GroupLimits
{
    /// <summary>The upper limit for a group's minimum, maximum and desired size.</summary>
    public const int MaxEntities = 1000;

    /// <summary>The maximum cooldown in seconds.</summary>
    public const int MaxCooldownSeconds = 86_400;

    /// <summary>The maximum length of a name, key or value, in characters.</summary>
    public const int MaxText = 256;

    /// <summary>The maximum number of metadata entries.</summary>
    public const int MaxMetadata = 64;

    /// <summary>The maximum number of groups per tenant.</summary>
    public const int MaxGroups = 1000;

    /// <summary>The maximum number of policies per group.</summary>
    public const int MaxPolicies = 100;

    /// <summary>The maximum number of webhooks per policy.</summary>
    public const int MaxWebhooks = 25;

    /// <summary>The maximum number of steps in a step policy.</summary>
    public const int MaxSteps = 20;

    /// <summary>The maximum size of a launch configuration's JSON, in bytes.</summary>
    public const int MaxLaunchBytes = 16 * 1024;

    /// <summary>
    /// The maximum encoded size of a group's configuration, launch configuration, policies and webhooks combined, in bytes.
    /// </summary>
    public const int MaxDefinitionBytes = 22 * 1024;

    /// <summary>The maximum length of a server ID, in UTF-8 bytes.</summary>
    public const int MaxServerId = 64;

    /// <summary>The maximum number of servers in a report. It allows for a full group plus servers that are being replaced.</summary>
    public const int MaxServers = 1100;

    /// <summary>The maximum encoded size of a report's server list, in bytes.</summary>
    public const int MaxServerBytes = 27 * 1024;

    /// <summary>The maximum number of error messages stored per group.</summary>
    public const int MaxErrors = 8;

    /// <summary>The maximum length of an error message, in UTF-8 bytes. Longer messages are truncated.</summary>
    public const int MaxErrorBytes = 240;

    /// <summary>The maximum length of an activity's detail, in UTF-8 bytes. Longer text is truncated.</summary>
    public const int MaxDetailBytes = 64;

    /// <summary>The maximum number of history entries. The oldest is evicted first.</summary>
    public const int MaxActivities = 50;

    /// <summary>The maximum number of idempotency keys stored in a group's or tenant's state. The oldest is evicted first.</summary>
    public const int MaxKeys = 128;

    /// <summary>The maximum length of a tenant name. The allowed characters are <c>A-Z a-z 0-9 . _ -</c>.</summary>
    public const int MaxTenant = 64;

    /// <summary>The maximum absolute value of a percentage change.</summary>
    public const int MaxPercent = 1_000_000;
}
