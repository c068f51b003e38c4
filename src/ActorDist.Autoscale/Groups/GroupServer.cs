namespace ActorDist.Autoscale.Groups;

/// <summary>A server as recorded in its group's state.</summary>
/// <param name="Id">The server's ID in the cloud.</param>
/// <param name="CreatedMs">The creation time in Unix milliseconds.</param>
/// <param name="Phase">The last reported phase.</param>
/// <param name="LaunchVersion">The version of the server's launch configuration.</param>
public sealed record GroupServer(string Id, long CreatedMs, ServerPhase Phase, long LaunchVersion)
{
    /// <summary>Whether the server is protected from scale-in.</summary>
    public bool IsProtected { get; init; }

    /// <summary>The server's pending removal, if any.</summary>
    public ServerDoom Doom { get; init; }
}

/// <summary>A server's last reported lifecycle phase.</summary>
public enum ServerPhase : byte
{
    /// <summary>Running and attached to all its load balancers.</summary>
    Active,

    /// <summary>Being built, or not in service yet.</summary>
    Pending,

    /// <summary>Draining or being deleted.</summary>
    Leaving,

    /// <summary>Failed. The server does not count toward the desired size and is replaced.</summary>
    Failed,
}

/// <summary>A server's pending removal. It is recorded before the cloud is called, so that a new owner removes the same servers.</summary>
public enum ServerDoom : byte
{
    /// <summary>The server stays in the group.</summary>
    None,

    /// <summary>The server will be deleted.</summary>
    Delete,

    /// <summary>The server will leave the group and keep running.</summary>
    Disown,
}
