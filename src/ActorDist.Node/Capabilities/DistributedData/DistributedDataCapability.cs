using ActorDist.Faults.Hocon;
using Akka.Configuration;

namespace ActorDist.Node.Capabilities.DistributedData;

/// <summary>Optionally exposes Akka.DistributedData over HTTP, as a benchmark baseline for the quorum store.</summary>
internal sealed class DistributedDataCapability(Config config) : Capability
{
    private readonly bool _isEnabled = config.Switch("actordist.benchmark.distributed-data");

    /// <inheritdoc/>
    public override IEnumerable<string> RoutesAnsweredOnce => ["/v1/distributed-data"];

    /// <inheritdoc/>
    public override void MapRoutes(IEndpointRouteBuilder routes)
    {
        if (_isEnabled)
            routes.MapDistributedDataRoutes();
    }
}
