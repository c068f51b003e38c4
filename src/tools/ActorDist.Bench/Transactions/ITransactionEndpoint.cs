using ActorDist.Bench.Registers;

namespace ActorDist.Bench.Transactions;

/// <summary>A transaction client of one member.</summary>
internal interface ITransactionEndpoint : IDisposable
{
    /// <summary>Writes the keys atomically.</summary>
    Task<EndpointReply> WriteAsync(IReadOnlyList<string> keys, string value, CancellationToken cancellation);

    /// <summary>Writes the keys atomically, with an idempotency key even if the system's own client sends none.</summary>
    Task<EndpointReply> WriteKeyedAsync(IReadOnlyList<string> keys, string value, CancellationToken cancellation);

    /// <summary>Increments the keys atomically.</summary>
    Task<EndpointReply> AddAsync(IReadOnlyList<string> keys, CancellationToken cancellation);

    /// <summary>Reads the keys atomically and returns the last key's value.</summary>
    Task<EndpointReply> ReadAsync(IReadOnlyList<string> keys, CancellationToken cancellation);
}
