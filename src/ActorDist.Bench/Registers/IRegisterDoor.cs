namespace ActorDist.Bench.Registers;

/// <summary>A register client of one member, using that system's native protocol.</summary>
internal interface IRegisterDoor
{
    /// <summary>Sets a register to a value.</summary>
    Task<DoorReply> PutAsync(string key, ReadOnlyMemory<byte> value, CancellationToken cancellation);

    /// <summary>Reads a register; absent ones have no value.</summary>
    /// <param name="key">The register.</param>
    /// <param name="stale">True for a local read, false for a linearizable one.</param>
    /// <param name="cancellation">Cancels the wait.</param>
    Task<DoorReply> GetAsync(string key, bool stale, CancellationToken cancellation);

    /// <summary>Adds one to the number in a register, which is 0 while the register is absent; returns once that is done.</summary>
    Task<DoorReply> IncrementAsync(string key, CancellationToken cancellation);
}
