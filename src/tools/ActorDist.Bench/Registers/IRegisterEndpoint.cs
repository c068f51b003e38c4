namespace ActorDist.Bench.Registers;

/// <summary>A register client of one member, using that system's native protocol.</summary>
internal interface IRegisterEndpoint
{
    /// <summary>Sets a register to a value.</summary>
    Task<EndpointReply> PutAsync(string key, ReadOnlyMemory<byte> value, CancellationToken cancellation);

    /// <summary>Sets a register to a value, with or without an idempotency key.</summary>
    Task<EndpointReply> PutAsync(string key, ReadOnlyMemory<byte> value, Idempotency idempotency, CancellationToken cancellation);

    /// <summary>Reads a register; absent ones have no value.</summary>
    /// <param name="key">The register.</param>
    /// <param name="stale">True for a local read, false for a linearizable one.</param>
    /// <param name="cancellation">Cancels the wait.</param>
    Task<EndpointReply> GetAsync(string key, bool stale, CancellationToken cancellation);

    /// <summary>Adds one to the number in a register, which is 0 while the register is absent; returns once that is done.</summary>
    Task<EndpointReply> IncrementAsync(string key, CancellationToken cancellation);
}
