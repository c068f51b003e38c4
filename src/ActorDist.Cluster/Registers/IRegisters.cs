namespace ActorDist.Cluster.Registers;

/// <summary>
/// The in-process client for linearizable registers of kind <c>register</c>. Any node serves any name. Within the operation timeout, every
/// call ends as done, failed (no effect, now or later) or unknown. Only invalid arguments throw.
/// </summary>
public interface IRegisters
{
    /// <summary>Reads a register's value and version.</summary>
    /// <param name="name">The register's name: the key is <c>register/name</c>.</param>
    /// <param name="mode">Whether a quorum is asked.</param>
    /// <exception cref="FormatException">The name is not allowed; the message says why.</exception>
    Task<RegisterResult> GetAsync(string name, ReadMode mode = ReadMode.Linearizable);

    /// <summary>Replaces the value.</summary>
    /// <param name="name">The register's name.</param>
    /// <param name="value">At most 64 KiB. A larger value fails.</param>
    /// <param name="ifVersion">The required current version. 0 requires that the register does not exist.</param>
    /// <param name="idempotencyKey">Retries with this key, on any node, are applied once and get the same reply, even a rejection. The key
    /// is kept for <c>actordist.idempotency.remember</c>, by default at least 24 hours. A different request with the same key is
    /// rejected.</param>
    /// <exception cref="FormatException">The name is invalid.</exception>
    Task<RegisterResult> PutAsync(string name, ReadOnlyMemory<byte> value, long? ifVersion = null, string? idempotencyKey = null);

    /// <summary>Replaces the value if it is the expected one.</summary>
    /// <inheritdoc cref="PutAsync"/>
    Task<RegisterResult> CompareAndSwapAsync(
        string name, ReadOnlyMemory<byte> expected, ReadOnlyMemory<byte> value, string? idempotencyKey = null);

    /// <summary>Adds to the value, read as a decimal 64-bit integer; a register that does not exist counts as 0.</summary>
    /// <inheritdoc cref="PutAsync"/>
    Task<RegisterResult> IncrementAsync(string name, long delta = 1, string? idempotencyKey = null);

    /// <summary>Adds bytes at the end of the value; a register that does not exist counts as empty.</summary>
    /// <inheritdoc cref="PutAsync"/>
    Task<RegisterResult> AppendAsync(string name, ReadOnlyMemory<byte> value, string? idempotencyKey = null);

    /// <summary>Deletes the register. If it is created again, its versions keep increasing.</summary>
    /// <inheritdoc cref="PutAsync"/>
    Task<RegisterResult> DeleteAsync(string name, long? ifVersion = null, string? idempotencyKey = null);
}
