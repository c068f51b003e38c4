using ActorDist.Cluster.Storage;
using Serilog.Core;

namespace ActorDist.Node.Hosting;

/// <summary>The resources that a node opens before it starts: its locked data directory, database, fatal error handler and log.</summary>
internal sealed record NodeResources(DataDirectory Directory, INodeStorage Storage, NodeFailure Failure, Logger Log)
{
    /// <summary>The minimum log level.</summary>
    public required LoggingLevelSwitch LogLevel { get; init; }
}
