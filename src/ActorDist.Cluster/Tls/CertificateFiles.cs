namespace ActorDist.Cluster.Tls;

/// <summary>The files of a node's certificate and trusted CA.</summary>
/// <param name="Certificate">A PEM file with the certificate and its chain, or a PKCS #12 file.</param>
/// <param name="Key">A PEM file with the private key. Empty if the certificate file includes it.</param>
/// <param name="Password">The key's password, or empty.</param>
/// <param name="Authority">A PEM file with the cluster CA, or empty.</param>
internal sealed record CertificateFiles(string Certificate, string Key = "", string Password = "", string Authority = "")
{
    /// <summary>The paths without the password, which must not reach a log.</summary>
    public override string ToString() => Certificate;
}
