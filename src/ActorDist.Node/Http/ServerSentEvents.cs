using System.Buffers;
using System.Net.WebSockets;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core.Features;

namespace ActorDist.Node.Http;

/// <summary>A stream of things as server-sent events (HTML standard, section 9.2), in an answer or in the messages of a WebSocket.</summary>
internal static class ServerSentEvents
{
    /// <summary>Has the ID of the last event that a reader has seen, which it resumes after.</summary>
    public const string ResumeHeader = "Last-Event-ID";

    /// <summary>A comment goes to a reader that has nothing to read: both sides notice when the other is gone, and no proxy takes the stream for dead.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    /// <summary>The readers of all streams write one at a time: many with much to tell would take every thread of the pool, on which heartbeats are answered too.</summary>
    private static readonly SemaphoreSlim Turn = new(1);

    private const int MostAtOnce = 64;

    /// <summary>The ID of the last event that a reader has seen, in the header or, where it cannot set one, in the query; empty for none.</summary>
    public static string Seen(HttpRequest request) =>
        request.Headers[ResumeHeader].ToString() is { Length: > 0 } header ? header : request.Query["after"].ToString();

    /// <summary>Writes things until there are no more, the reader is gone or the node leaves; the reader may take them as slowly as it likes.</summary>
    /// <param name="http">The request.</param>
    /// <param name="things">What is told; its enumeration is cancelled at the end.</param>
    /// <param name="write">Writes the messages about a thing.</param>
    /// <param name="stopping">The node leaves.</param>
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

                // What is there already goes out together, unless others wait for their turn.
                for (var i = 0; i < MostAtOnce && next.IsCompletedSuccessfully && await next && (i == 0 || Turn.CurrentCount > 0); i++)
                {
                    await WriteInTurnAsync(output, all.Current, write, ending.Token);
                    next = all.MoveNextAsync().AsTask();
                }
            }
        }
        catch (Exception gone) when (gone is WebSocketException || (gone is OperationCanceledException && ending.IsCancellationRequested))
        {
            // The reader went away, or the node leaves: the reader goes on with another one.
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

    /// <summary>Sends what was written; whether the reader is still there.</summary>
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
        // nginx keeps an answer back until it has a buffer full, unless it is told so.
        http.Response.Headers["X-Accel-Buffering"] = "no";
    }
}
