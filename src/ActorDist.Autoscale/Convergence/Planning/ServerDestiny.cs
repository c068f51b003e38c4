using ActorDist.Autoscale.Cloud;

namespace ActorDist.Autoscale.Convergence.Planning;

/// <summary>How the planner treats a server in a given status. The rules follow Otter, Rackspace's autoscaler.</summary>
internal enum ServerDestiny
{
    /// <summary>The server is running and counts toward the desired size.</summary>
    Available,

    /// <summary>The server is building. It counts toward the desired size, but is replaced if the build times out.</summary>
    WaitWithTimeout,

    /// <summary>
    /// The server is in a transient state, such as a reboot. It counts toward the desired size, and the planner waits for it.
    /// </summary>
    Wait,

    /// <summary>
    /// An operator has intervened, for example by suspending the server. It counts toward the desired size, and the planner neither waits
    /// for it nor replaces it.
    /// </summary>
    Avoid,

    /// <summary>The server has failed or is powered off, and must be deleted.</summary>
    Delete,

    /// <summary>The server is already deleted.</summary>
    Gone,

    /// <summary>The status is unknown. The server is left alone and does not count toward the desired size.</summary>
    Ignore,
}

/// <summary>Maps server statuses to planning rules.</summary>
internal static class ServerDestinies
{
    /// <summary>Whether a server counts as active: it runs, and all of its load balancers send it connections.</summary>
    internal static bool IsInService(CloudServer server) =>
        server.Status is ServerStatus.Active or ServerStatus.VerifyResize && !server.Unserved.Any();

    /// <summary>A protected server is never deleted. A stopped one keeps its place, and a failed one gets a replacement.</summary>
    internal static ServerDestiny Of(CloudServer server, ConvergenceGoal goal) => server.Status switch
    {
        _ when !goal.Protected.Contains(server.Id) => Of(server.Status),
        ServerStatus.Shutoff => ServerDestiny.Avoid,
        ServerStatus.Error when !goal.IsDeleting => ServerDestiny.Ignore,
        ServerStatus.Build => ServerDestiny.Wait,
        _ => Of(server.Status),
    };

    /// <summary>Returns how the planner treats a server in this status.</summary>
    public static ServerDestiny Of(ServerStatus status) => status switch
    {
        ServerStatus.Active => ServerDestiny.Available,
        ServerStatus.Build => ServerDestiny.WaitWithTimeout,
        ServerStatus.Reboot or ServerStatus.HardReboot or ServerStatus.Migrating or ServerStatus.Password or ServerStatus.Rebuild
            or ServerStatus.Resize or ServerStatus.RevertResize => ServerDestiny.Wait,
        ServerStatus.Rescue or ServerStatus.VerifyResize or ServerStatus.Suspended or ServerStatus.Paused or ServerStatus.Shelved
            or ServerStatus.ShelvedOffloaded => ServerDestiny.Avoid,
        ServerStatus.Shutoff or ServerStatus.Error => ServerDestiny.Delete,
        ServerStatus.Deleted or ServerStatus.SoftDeleted => ServerDestiny.Gone,
        _ => ServerDestiny.Ignore,
    };
}
