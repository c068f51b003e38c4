using System.Net.Sockets;
using System.Security.Authentication;
using System.Text.Json;

namespace ActorDist.Autoscale.Cloud;

/// <summary>What can go wrong on the way to a cloud and back, and what it says of a call.</summary>
internal static class CloudErrors
{
    /// <summary>Whether an exception is one of the way, not of this program. A connection that is closed in the moment in which it was made gives a bare SocketException.</summary>
    public static bool Is(Exception e, CancellationToken cancellation) =>
        e is HttpRequestException or SocketException or JsonException or IOException || (e is OperationCanceledException && !cancellation.IsCancellationRequested);

    /// <summary>It in words.</summary>
    public static string Reason(Exception e) => e switch
    {
        OperationCanceledException => "no answer in time",
        { InnerException: AuthenticationException tls } => $"TLS failed. Check the cloud's host name and CA (cacert). {tls.Message}",
        _ => e.Message,
    };

    /// <summary>The call had no effect if nobody listens there: it never left this process. Any other may have been done.</summary>
    public static CloudAnswer Answer(Exception e) => new(
        e is HttpRequestException { HttpRequestError: HttpRequestError.ConnectionError or HttpRequestError.NameResolutionError, InnerException: SocketException }
            ? CloudOutcome.Busy
            : CloudOutcome.Unknown,
        $"The cloud did not answer: {Reason(e)}");

    /// <summary>A cancellation that also comes after a time.</summary>
    public static CancellationTokenSource Bound(TimeSpan timeout, CancellationToken cancellation)
    {
        var bound = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        bound.CancelAfter(timeout);
        return bound;
    }
}
