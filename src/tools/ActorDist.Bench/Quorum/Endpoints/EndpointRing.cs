using ActorDist.Bench.Registers;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;

namespace ActorDist.Bench.Quorum.Endpoints;

/// <summary>One store client per node, for round-robin use.</summary>
internal sealed class EndpointRing : IDisposable
{
    private const string FirstKey = "bench-first";
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);
    private readonly IStoreEndpoint[] _endpoints;

    public EndpointRing(IEnumerable<ISystemMember> members, Func<Uri, IStoreEndpoint> open) =>
        _endpoints = [.. members.Select(member => open(member.Address))];

    /// <summary>The client at an index, modulo the node count.</summary>
    public IStoreEndpoint this[int place] => _endpoints[(int)((uint)place % (uint)_endpoints.Length)];

    /// <summary>Waits until each node has acknowledged a write.</summary>
    /// <exception cref="ClusterException">The wait timed out.</exception>
    public async Task WaitAsync(CancellationToken cancellation)
    {
        for (var i = 0; i < _endpoints.Length; i++)
        {
            var (endpoint, key, last) = (_endpoints[i], $"{FirstKey}-{i}", EndpointReply.Done);
            var isUp = await Polling.UntilAsync(
                async token => (last = await endpoint.PutAsync(key, new byte[] { 1 }, token)).Outcome == OperationOutcome.Ok,
                Timeout,
                Interval,
                cancellation);
            if (!isUp)
                throw new ClusterException($"No write was acknowledged within {Timeout.TotalSeconds:0} s: {last.Error}");
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (var endpoint in _endpoints)
            endpoint.Dispose();
    }
}
