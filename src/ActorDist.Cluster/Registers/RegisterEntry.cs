namespace ActorDist.Cluster.Registers;

/// <summary>The state of a register, from a linearizable read.</summary>
/// <param name="Key">The register's name.</param>
/// <param name="Version">Its version, or 0 if it does not exist.</param>
/// <param name="Value">Its value.</param>
public sealed record RegisterEntry(string Key, long Version, ReadOnlyMemory<byte> Value)
{
    /// <summary>Whether the register exists.</summary>
    public bool Exists => Version > 0;
}

/// <summary>One page of a listing.</summary>
/// <param name="Registers">The registers, in the byte order of their names.</param>
/// <param name="Next">The name to continue after, or null on the last page. A short or empty page need not be the last.</param>
public sealed record RegisterListing(IReadOnlyList<RegisterEntry> Registers, string? Next);
