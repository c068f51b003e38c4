namespace ActorDist.Autoscale.Cloud;

/// <summary>The server statuses in OpenStack Nova's API reference.</summary>
public enum ServerStatus
{
    /// <summary>The status is unknown or not recognized.</summary>
    Unknown,

    /// <summary>The server is running.</summary>
    Active,

    /// <summary>The server is being built.</summary>
    Build,

    /// <summary>The server is being power-cycled.</summary>
    HardReboot,

    /// <summary>The server is moving to another host.</summary>
    Migrating,

    /// <summary>The server's password is being reset.</summary>
    Password,

    /// <summary>The server is being rebuilt from an image.</summary>
    Rebuild,

    /// <summary>The server is being resized.</summary>
    Resize,

    /// <summary>A resize is being rolled back.</summary>
    RevertResize,

    /// <summary>The server is in rescue mode.</summary>
    Rescue,

    /// <summary>A resize is waiting for confirmation.</summary>
    VerifyResize,

    /// <summary>The server is suspended.</summary>
    Suspended,

    /// <summary>The server is powered off.</summary>
    Shutoff,

    /// <summary>The server has failed.</summary>
    Error,

    /// <summary>The server is permanently deleted.</summary>
    Deleted,

    /// <summary>The server's operating system is rebooting.</summary>
    Reboot,

    /// <summary>The server is paused, with its state kept in memory.</summary>
    Paused,

    /// <summary>The server is shelved: stopped, with its disk preserved.</summary>
    Shelved,

    /// <summary>The server is shelved and has been removed from its host.</summary>
    ShelvedOffloaded,

    /// <summary>The server is deleted, but can be restored for a limited time.</summary>
    SoftDeleted,
}

/// <summary>Parses server statuses.</summary>
internal static class ServerStatuses
{
    /// <summary>Parses a Nova status name. Returns <see cref="ServerStatus.Unknown"/> for any other text.</summary>
    public static ServerStatus Parse(string name)
    {
        ArgumentNullException.ThrowIfNull(name);
        return name.All(letter => char.IsAsciiLetter(letter) || letter == '_')
            && Enum.TryParse<ServerStatus>(name.Replace("_", "", StringComparison.Ordinal), ignoreCase: true, out var status)
                ? status
                : ServerStatus.Unknown;
    }
}
