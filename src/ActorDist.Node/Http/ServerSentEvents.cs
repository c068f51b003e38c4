using System.Buffers;
using System.Net.WebSockets;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core.Features;

namespace ActorDist.Node.Http;

/// <summary>Streams server-sent events (HTML standard, section 9.2) over an HTTP response or a WebSocket.</summary>
internal static class ServerSentEvents
{
    /// <summary>The header with the ID of the last event that a resuming client received.</summary>
    public const string ResumeHeader = "Last-Event-ID";

    /// <summary>The keep-alive interval of an idle stream. Keep-alives reveal dead connections and prevent proxy timeouts.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Only one stream serializes at a time. Many busy streams could otherwise starve the thread pool, which also handles heartbeats.
    /// </summary>
    private static readonly SemaphoreSlim Turn = new(1);

    private const int MostAtOnce = 64;

    /// <summary>Returns the client's last event ID from the header or the <c>after</c> parameter, or an empty string.</summary>
    public static string Seen(HttpRequest request) =>
        request.Headers[ResumeHeader].ToString() is { Length: > 0 } header ? header : request.Query["after"].ToString();

    /// <summary>
    /// Streams items until they end, the client disconnects or the node stops, and then cancels the enumeration. There is no minimum data
    /// rate.
    /// </summary>
    public static async Task ServeAsync<T>(
        HttpContext http, IAsyncEnumerable<T> things, Action<IBufferWriter<byte>, T> write, CancellationToken stopping)
    {
        if (http.WebSockets.IsWebSocketRequest && !MemberOrigins.IsMember(http))
            throw new RefusedRequestException(StatusCodes.Status403Forbidden, "Cross-origin requests may not read this stream.");
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(http.RequestAborted, stopping);
        await using var socket = http.WebSockets.IsWebSocketRequest ? new StreamSocket(await http.WebSockets.AcceptWebSocketAsync(), ending) : null;
        if (socket is null)
            Begin(http);
        if (HeadRequests.IsHead(http))
            return;
        var output = socket?.Text ?? http.Response.BodyWriter;
        await using var all = things.GetAsyncEnumerator(ending.Token);
        var next = all.MoveNextAsync().AsTask();
        try
        {
            while (await IsReadAsync(http, socket, ending.Token))
            {
                await ((Task)next).WaitAsync(Patience, ending.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                if (!next.IsCompleted)
                {
                    output.Write(":\n\n"u8);
                    continue;
                }

                if (!await next)
                    return;

                // Batch the items that are ready, unless another stream is writing.
                for (var i = 0; i < MostAtOnce && next.IsCompletedSuccessfully && await next && (i == 0 || Turn.CurrentCount > 0); i++)
                {
                    await WriteInTurnAsync(output, all.Current, write, ending.Token);
                    next = all.MoveNextAsync().AsTask();
                }
            }
        }
        catch (Exception gone) when (gone is WebSocketException || (gone is OperationCanceledException && ending.IsCancellationRequested))
        {
            // The client disconnected, or this node is stopping and the client will resume on another.
        }
        finally
        {
            await ending.CancelAsync();
            await ((Task)next).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private static async ValueTask WriteInTurnAsync<T>(IBufferWriter<byte> output, T thing, Action<IBufferWriter<byte>, T> write, CancellationToken ending)
    {
        await Turn.WaitAsync(ending);
        try
        {
            write(output, thing);
        }
        finally
        {
            Turn.Release();
        }
    }

    /// <summary>Flushes the output. Returns false if the client has disconnected.</summary>
    private static async ValueTask<bool> IsReadAsync(HttpContext http, StreamSocket? socket, CancellationToken ending)
    {
        if (socket is null)
            return !(await http.Response.BodyWriter.FlushAsync(ending)).IsCompleted;
        await socket.SendAsync(ending);
        return true;
    }

    /// <summary>Writes a message of one line.</summary>
    public static void WriteMessage(IBufferWriter<byte> output, byte[] data)
    {
        output.Write("data: "u8);
        output.Write(data);
        output.Write("\n\n"u8);
    }

    private static void Begin(HttpContext http)
    {
        if (http.Features.Get<IHttpMinResponseDataRateFeature>() is { } rate)
            rate.MinDataRate = null;
        http.Features.Get<IHttpResponseBodyFeature>()?.DisableBuffering();
        http.Response.ContentType = "text/event-stream";
        http.Response.Headers.CacheControl = "no-store";
        // Stop nginx from buffering the response.
        http.Response.Headers["X-Accel-Buffering"] = "no";
    }
}
