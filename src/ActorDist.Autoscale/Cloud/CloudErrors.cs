using System.Net.Sockets;
using System.Security.Authentication;
using System.Text.Json;

namespace ActorDist.Autoscale.Cloud;

/// <summary>Classifies the transport errors of cloud calls.</summary>
internal static class CloudErrors
{
    /// <summary>
    /// Whether an exception is a transport error rather than a bug. A connection that closes right after it opens throws an unwrapped
    /// SocketException.
    /// </summary>
    public static bool Is(Exception e, CancellationToken cancellation) =>
        e is HttpRequestException or SocketException or JsonException or IOException || (e is OperationCanceledException && !cancellation.IsCancellationRequested);

    public static string Reason(Exception e) => e switch
    {
        OperationCanceledException => "no answer in time",
        { InnerException: AuthenticationException tls } => $"TLS failed. Check the cloud's host name and CA (cacert). {tls.Message}",
        _ => e.Message,
    };

    /// <summary>
    /// Gives a write a body, if only an empty one. .NET silently resends a request without a body if its connection closes, and a refused
    /// resend would look as if nothing had been sent.
    /// </summary>
    public static void PreventResend(HttpRequestMessage request)
    {
        if (request.Method != HttpMethod.Get)
            request.Content ??= new ByteArrayContent([]);
    }

    /// <summary>
    /// After <see cref="PreventResend"/>, a failure to connect means that the request was never sent. After any other error, the outcome
    /// is unknown.
    /// </summary>
    public static CloudAnswer Answer(Exception e) => new(
        e is HttpRequestException { HttpRequestError: HttpRequestError.ConnectionError or HttpRequestError.NameResolutionError, InnerException: SocketException }
            ? CloudOutcome.Busy
            : CloudOutcome.Unknown,
        $"The cloud did not answer: {Reason(e)}");

    /// <summary>Creates a linked token source with a timeout.</summary>
    public static CancellationTokenSource Bound(TimeSpan timeout, CancellationToken cancellation)
    {
        var bound = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        bound.CancelAfter(timeout);
        return bound;
    }
}
