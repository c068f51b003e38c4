using ActorDist.Bench.Registers;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;

namespace ActorDist.Bench.Quorum.Doors;

/// <summary>One store client per node, for round-robin use.</summary>
internal sealed class DoorRing : IDisposable
{
    private const string FirstKey = "bench-first";
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);
    private readonly IObjectDoor[] _doors;

    public DoorRing(IEnumerable<ISystemMember> members, Func<Uri, IObjectDoor> open) =>
        _doors = [.. members.Select(member => open(member.Address))];

    /// <summary>The client at an index, modulo the node count.</summary>
    public IObjectDoor this[int place] => _doors[(int)((uint)place % (uint)_doors.Length)];

    /// <summary>Waits until each node has acknowledged a write.</summary>
    /// <exception cref="ClusterException">The wait timed out.</exception>
    public async Task WaitAsync(CancellationToken cancellation)
    {
        for (var i = 0; i < _doors.Length; i++)
        {
            var (door, key, last) = (_doors[i], $"{FirstKey}-{i}", DoorReply.Done);
            var isUp = await Polling.UntilAsync(
                async token => (last = await door.PutAsync(key, new byte[] { 1 }, token)).Outcome == OperationOutcome.Ok,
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
        foreach (var door in _doors)
            door.Dispose();
    }
}
