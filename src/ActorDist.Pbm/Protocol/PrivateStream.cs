using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ActorDist.Cluster.Tls;

namespace ActorDist.Pbm.Protocol;

/// <summary>Opens the stream to a node: plain TCP on loopback, TLS otherwise.</summary>
internal static class PrivateStream
{
    /// <summary>Names the PEM file of the cluster CA. If it is unset, the system's CAs are trusted.</summary>
    private const string AuthorityVariable = "ACTORDIST_AUTHORITY";

    /// <summary>Takes ownership of the socket. The node's certificate must match the address's host.</summary>
    /// <exception cref="CannotConnectException">The TLS handshake failed.</exception>
    public static async Task<Stream> OpenAsync(Socket socket, NodeAddress address, CancellationToken cancel)
    {
        var plain = new NetworkStream(socket, ownsSocket: true);
        if (socket.RemoteEndPoint is IPEndPoint { Address: var node } && IPAddress.IsLoopback(node))
            return plain;
        var (problem, anchors) = ("", Anchors());
        var tls = new SslStream(plain);
        try
        {
            await tls.AuthenticateAsClientAsync(
                new SslClientAuthenticationOptions
                {
                    TargetHost = address.Host,
                    CertificateChainPolicy = TrustAnchors.Offline(),
                    RemoteCertificateValidationCallback = (_, certificate, chain, errors) =>
                    {
                        problem = Problem(anchors, certificate, chain, errors);
                        return problem.Length == 0;
                    },
                },
                cancel);
            return tls;
        }
        catch (Exception e) when (e is AuthenticationException or IOException)
        {
            await tls.DisposeAsync();
            throw new CannotConnectException($"TLS handshake with {address} failed: {(problem.Length > 0 ? problem : e.Message)}");
        }
    }

    private static X509Certificate2Collection Anchors()
    {
        var anchors = new X509Certificate2Collection();
        if (Environment.GetEnvironmentVariable(AuthorityVariable) is not { Length: > 0 } path)
            return anchors;
        try
        {
            anchors.ImportFromPemFile(path);
            return anchors.Count > 0 ? anchors : throw new CryptographicException("it contains no PEM certificate");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or CryptographicException)
        {
            throw new CannotConnectException($"{AuthorityVariable} names '{path}', which cannot be read: {e.Message}");
        }
    }

    private static string Problem(X509Certificate2Collection anchors, X509Certificate? shown, X509Chain? chain, SslPolicyErrors errors)
    {
        if (shown is not X509Certificate2 certificate)
            return "the node presented no certificate";
        if (TrustAnchors.Refusal(anchors, certificate, TrustAnchors.SentWith(chain)) is { } cause)
            return $"its certificate '{certificate.Subject}' was rejected: {cause}. Set {AuthorityVariable} to the cluster's authority.pem";
        return errors.HasFlag(SslPolicyErrors.RemoteCertificateNameMismatch)
            ? $"its certificate '{certificate.Subject}' is for another name. Use that name, or run actordist init --renew --san NAME"
            : "";
    }
}
