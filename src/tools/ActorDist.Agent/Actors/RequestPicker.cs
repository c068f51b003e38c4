using ActorDist.Agent.Tapping;
using ActorDist.Lab.Following;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace ActorDist.Agent.Actors;

/// <summary>The first step of the application's HTTP pipeline. It follows the requests that the lab has marked or is waiting for.</summary>
internal sealed class RequestPicker : IStartupFilter
{
    private volatile Wish? _wish;

    /// <summary>Null until the actor system has started, and with the stock files of Akka.</summary>
    public ActorTap? Tap { get; set; }

    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) =>
        app => next(app.Use(application => http => Pick(http, application)));

    /// <summary>Follows the next request whose method and path contain a text, and waits for its answer.</summary>
    /// <returns>False if another caller is already waiting.</returns>
    public async Task<bool> FollowNextAsync(TraceKey key, string text, CancellationToken cancellation)
    {
        var wish = new Wish(key, text, new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously));
        if (Interlocked.CompareExchange(ref _wish, wish, comparand: null) is not null)
            return false;

        try
        {
            await wish.Answered.Task.WaitAsync(cancellation);
            return true;
        }
        finally
        {
            Interlocked.CompareExchange(ref _wish, value: null, wish);
        }
    }

    private static async Task FollowAsync(HttpContext http, RequestDelegate application, ActorTap tap, Wish wish)
    {
        var query = wish.Key.KeepsContents ? http.Request.QueryString : QueryString.Empty;
        var request = new FollowedRequest(tap, wish.Key, $"{http.Request.Method} {http.Request.Path}{query}");
        try
        {
            await application(http);
            request.Answer($"{http.Response.StatusCode}");
        }
        catch (Exception e)
        {
            request.Answer($"threw {e.GetType().Name}");
            throw;
        }
        finally
        {
            wish.Answered.TrySetResult();
        }
    }

    private Task Pick(HttpContext http, RequestDelegate application)
    {
        if (http.Request.Headers.Remove(TraceKey.Header, out var header) && TraceKey.Parse(header) is { } key && Tap is { } marked)
            return FollowAsync(http, application, marked, new Wish(key, Text: "", new TaskCompletionSource()));
        if (_wish is not { } wish || Tap is not { } tap)
            return application(http);

        var isWanted = $"{http.Request.Method} {http.Request.Path}".Contains(wish.Text, StringComparison.OrdinalIgnoreCase);
        var isTaken = isWanted && ReferenceEquals(Interlocked.CompareExchange(ref _wish, value: null, wish), wish);
        return isTaken ? FollowAsync(http, application, tap, wish) : application(http);
    }

    private sealed record Wish(TraceKey Key, string Text, TaskCompletionSource Answered);
}
