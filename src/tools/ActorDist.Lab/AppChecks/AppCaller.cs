using System.Net.Http.Headers;
using System.Net.Sockets;
using System.Text;
using ActorDist.Harness.Applications;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.AppChecks;

/// <summary>Sends single calls to an application's nodes. It follows no redirect, so it reaches nothing but those nodes.</summary>
internal sealed class AppCaller : IDisposable
{
    private const int MaxBodyBytes = 4 * 1024 * 1024;

    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false, UseCookies = false })
    {
        Timeout = Timeout.InfiniteTimeSpan,
        MaxResponseContentBufferSize = MaxBodyBytes,
    };

    private readonly string[][] _headers;

    /// <summary>Takes the headers of every call, each <c>Name: value</c>, and an example of the placeholders' values.</summary>
    /// <exception cref="ClusterException">A header has another form, or an unknown placeholder.</exception>
    public AppCaller(IReadOnlyList<string> headers, IReadOnlyDictionary<string, string> example)
    {
        _headers = [.. headers.Select(header => header.Split(':', 2, StringSplitOptions.TrimEntries))];
        foreach (var header in headers)
        {
            var parts = Placeholders.Fill(header, example).Split(':', 2, StringSplitOptions.TrimEntries);
            var hasName = parts[0].Length > 0 && parts[0].All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '-' or '_');
            if (parts.Length != 2 || !hasName || parts[1].Any(char.IsControl))
                throw new ClusterException($"'{header}' is not a header. Write it as \"Name: value\".");
        }
    }

    /// <summary>Null if the node does not listen, in which case it has certainly not received the call.</summary>
    public async Task<AppAnswer?> SendAsync(
        NodeSpec node, AppRoute template, IReadOnlyDictionary<string, string> values, TimeSpan timeout, params string[][] moreHeaders)
    {
        var route = template.Fill(values);
        using var request = new HttpRequestMessage(route.Method, $"{node.AppHttp!.GetLeftPart(UriPartial.Authority)}{route.Path}");
        if (route.Body is { } body)
            request.Content = new StringContent(body, Encoding.UTF8, MediaTypeOf(template.Body!));

        // If a connection closes before any answer, .NET silently repeats a request that has no content.
        if (!route.IsRead)
            request.Content ??= new ByteArrayContent([]);
        foreach (var header in _headers.Concat(moreHeaders))
            SetHeader(request, header[0], Placeholders.Fill(header[1], values));

        using var deadline = new CancellationTokenSource(timeout);
        try
        {
            using var reply = await _http.SendAsync(request, deadline.Token);
            var text = Encoding.UTF8.GetString(await reply.Content.ReadAsByteArrayAsync(deadline.Token));
            return new AppAnswer(node.Name, $"{route}", (int)reply.StatusCode, text) { Location = reply.Headers.Location?.ToString() };
        }
        catch (HttpRequestException e) when (e.InnerException is SocketException { SocketErrorCode: SocketError.ConnectionRefused })
        {
            return null;
        }
        catch (HttpRequestException e)
        {
            return new AppAnswer(node.Name, $"{route}", Status: null, $"No answer: {e.GetBaseException().Message}");
        }
        catch (OperationCanceledException)
        {
            return new AppAnswer(node.Name, $"{route}", Status: null, $"No answer within {timeout.TotalSeconds:0} s.");
        }
    }

    public void Dispose() => _http.Dispose();

    /// <summary>A body that is only a placeholder begins with a brace too, and ASP.NET Core binds a bare number from JSON.</summary>
    private static string MediaTypeOf(string body) => body is ['{' or '[' or '"', ..] ? "application/json" : "text/plain";

    private static void SetHeader(HttpRequestMessage request, string name, string value)
    {
        if (request.Headers.TryAddWithoutValidation(name, value))
            return;

        // The name is that of a content header, such as Content-Type.
        HttpContentHeaders? content = request.Content?.Headers;
        content?.Remove(name);
        content?.TryAddWithoutValidation(name, value);
    }
}
