using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ActorDist.Cluster.Tls;

namespace ActorDist.Pbm.Protocol;

/// <summary>Keeps tokens and answers from being read on their way: TLS with nodes of other machines; this machine's are spoken to as they are.</summary>
internal static class PrivateStream
{
    /// <summary>The environment's variable with the PEM file of the cluster's own authority; without it the system's authorities count.</summary>
    private const string AuthorityVariable = "ACTORDIST_AUTHORITY";

    /// <param name="socket">The connection, which the stream owns.</param>
    /// <param name="address">Whom it is meant for: the certificate must be for that name.</param>
    /// <param name="cancel">Ends the handshake.</param>
    /// <exception cref="CannotConnectException">The node does not prove who it is.</exception>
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
