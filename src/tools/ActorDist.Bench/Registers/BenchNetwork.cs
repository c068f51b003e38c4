namespace ActorDist.Bench.Registers;

/// <summary>How the members of a benchmarked system are connected.</summary>
/// <param name="Tls">Whether clients use TLS and members use mutual TLS.</param>
/// <param name="RoundTrip">The round-trip time added between members. Clients are not delayed.</param>
internal sealed record BenchNetwork(bool Tls, TimeSpan RoundTrip)
{
    /// <summary>TLS everywhere, and no added delay.</summary>
    public static BenchNetwork Production { get; } = new(Tls: true, TimeSpan.Zero);

    /// <inheritdoc/>
    public override string ToString() => (Tls ? "TLS for clients and between members" : "no TLS")
        + (RoundTrip > TimeSpan.Zero ? $", {RoundTrip.TotalMilliseconds:0} ms round trips between members" : "");
}
