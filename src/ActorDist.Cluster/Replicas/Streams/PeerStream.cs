using Google.Protobuf;

namespace ActorDist.Cluster.Replicas.Streams;

/// <summary>The outgoing stream to one node. It connects in the background and reconnects until it is disposed.</summary>
internal sealed class PeerStream : IDisposable
{
    private const int FirstRetryMs = 100;
    private const int LongestRetryMs = 2000;

    private readonly CancellationTokenSource _closing = new();
    private volatile FrameWriter? _writer;

    /// <param name="connect">Opens a connection that is ready for frames.</param>
    /// <param name="connectTimeout">The limit for one attempt, including the TLS handshake.</param>
    /// <param name="report">Receives null for each new connection, and the error after each failure.</param>
    public PeerStream(Func<CancellationToken, Task<Stream>> connect, TimeSpan connectTimeout, Action<string?> report)
    {
        var closing = _closing.Token;
        _ = Task.Run(() => RunAsync(connect, connectTimeout, report, closing), closing);
    }

    public bool IsConnected => _writer is not null;

    /// <summary>Sends a frame, or drops it if there is no connection.</summary>
    public void Send(IMessage frame) => _writer?.Send(frame);

    /// <inheritdoc/>
    public void Dispose()
    {
        _closing.Cancel();
        _closing.Dispose();
    }

    private async Task RunAsync(
        Func<CancellationToken, Task<Stream>> connect, TimeSpan connectTimeout, Action<string?> report, CancellationToken closing)
    {
        for (var retryMs = FirstRetryMs; !closing.IsCancellationRequested; retryMs = Math.Min(2 * retryMs, LongestRetryMs))
        {
            var error = "the peer closed the connection";
            try
            {
                using var attempt = CancellationTokenSource.CreateLinkedTokenSource(closing);
                attempt.CancelAfter(connectTimeout);
                var stream = await connect(attempt.Token);
                using var writer = new FrameWriter(stream);
                (_writer, retryMs) = (writer, FirstRetryMs);
                report(null);
                // The peer sends nothing, so this read ends with the connection.
                _ = await stream.ReadAsync(new byte[1], closing);
            }
            catch (Exception e)
            {
                // Catch every error. If this loop ended, the node would stay on Akka.Remote without a warning.
                error = e is OperationCanceledException ? $"no answer within {connectTimeout.TotalSeconds:0} s" : e.Message.TrimEnd('.');
            }

            _writer = null;
            report(error);
            await Task.Delay(retryMs, closing).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
