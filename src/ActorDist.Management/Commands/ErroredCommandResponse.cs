using ActorDist.Cluster.Commands;

namespace ActorDist.Management.Commands;

/// <summary>The command failed or was refused; the client exits with 1.</summary>
internal sealed class ErroredCommandResponse(string msg, bool final = true, object? data = null) : CommandResponse(msg, final, data)
{
    /// <inheritdoc/>
    public override bool IsError => true;

    /// <summary>The command line itself was wrong and nothing was tried; the client then exits with 2.</summary>
    public bool IsUsage { get; init; }

    /// <summary>The category of the failure, or null if unspecified.</summary>
    public CommandFault? Fault { get; init; }
}
