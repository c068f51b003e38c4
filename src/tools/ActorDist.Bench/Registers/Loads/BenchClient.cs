using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Registers.Loads;

/// <summary>A sequential client that calls the members round-robin.</summary>
/// <param name="number">The client's index, which selects its first member.</param>
/// <param name="endpoints">The members' connections.</param>
/// <param name="keys">How many keys there are.</param>
/// <param name="hotKey">The key that is incremented.</param>
/// <param name="idempotency">Whether its puts carry idempotency keys.</param>
internal sealed class BenchClient(
    int number, IReadOnlyList<IRegisterEndpoint> endpoints, int keys, string hotKey, Idempotency idempotency = Idempotency.Default)
{
    private readonly Random _random = new();
    private readonly byte[] _value = new byte[BenchKeys.ValueBytes];
    private int _next = number;

    /// <summary>Its number.</summary>
    public int Number { get; } = number;

    /// <summary>Unkeyed puts have their own register, so that they do not pay for the records of the keyed window before them.</summary>
    private int HotRegister => idempotency == Idempotency.Unkeyed ? keys - 1 : 0;

    /// <summary>A random number below <paramref name="most"/>.</summary>
    public int Choose(int most) => _random.Next(most);

    /// <summary>Runs one operation on the next member.</summary>
    /// <exception cref="ClusterException">The reply was incorrect.</exception>
    public Task<EndpointReply> DoAsync(OperationKind kind, CancellationToken cancellation) => kind switch
    {
        OperationKind.Put => PutAsync(_random.Next(keys), cancellation),
        OperationKind.Get => GetAsync(_random.Next(keys), stale: false, cancellation),
        OperationKind.StaleGet => GetAsync(_random.Next(keys), stale: true, cancellation),
        OperationKind.PutOrGetOfOne => Choose(2) == 0 ? PutAsync(0, cancellation) : GetAsync(0, stale: false, cancellation),
        OperationKind.PutOfOne => PutAsync(HotRegister, cancellation),
        _ => NextEndpoint().IncrementAsync(hotKey, cancellation),
    };

    /// <summary>Writes a random value through the next member.</summary>
    public Task<EndpointReply> PutAsync(int key, CancellationToken cancellation)
    {
        _random.NextBytes(_value);
        return NextEndpoint().PutAsync(BenchKeys.Name(key), _value, idempotency, cancellation);
    }

    private async Task<EndpointReply> GetAsync(int which, bool stale, CancellationToken cancellation)
    {
        var key = BenchKeys.Name(which);
        var reply = await NextEndpoint().GetAsync(key, stale, cancellation);
        // Accept a missing value from a stale read, which may predate the key's creation.
        return reply.Error is not null || reply.Value is { Length: BenchKeys.ValueBytes } || (stale && reply.Value is null)
            ? reply
            : throw new ClusterException($"A wrong answer: {key} was written with {BenchKeys.ValueBytes} bytes and "
                + (reply.Value is { } value ? $"read with {value.Length}." : "read as absent."));
    }

    private IRegisterEndpoint NextEndpoint() => endpoints[(int)((uint)_next++ % (uint)endpoints.Count)];
}
