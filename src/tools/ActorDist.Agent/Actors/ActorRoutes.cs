using ActorDist.Agent.AkkaBindings;
using ActorDist.Agent.Tapping;
using ActorDist.Lab.Following;
using ActorDist.Node.Actors;
using Akka.Actor;
using Microsoft.AspNetCore.Http;

namespace ActorDist.Agent.Actors;

/// <summary>The agent's routes for the Actors layer and for following a request.</summary>
internal sealed class ActorRoutes
{
    private volatile ActorSystem? _system;

    public RequestPicker Picker { get; } = new();

    public static bool Serves(HttpRequest request) => request.Path.StartsWithSegments("/cluster/actors", StringComparison.Ordinal);

    public void Attach(ActorSystem system)
    {
        if (RewrittenAkka.IsLoaded)
            Picker.Tap = ActorTap.Of(system);
        _system = system;
    }

    public async Task<(object Body, int Status)> AnswerAsync(HttpContext http)
    {
        if (_system is not { } system)
            return Error(StatusCodes.Status503ServiceUnavailable, "The application's actor system has not started.");

        var query = http.Request.Query;
        return $"{http.Request.Method} {http.Request.Path}" switch
        {
            "GET /cluster/actors" => Ok(await ActorSampler.Of(system).SampleAsync()),
            "GET /cluster/actors/entities" => Ok(new LocalEntities(system).Find(query["region"], query["shard"], query["id"])),
            "GET /cluster/actors/trace" or "POST /cluster/actors/trace" => await TraceAsync(http),
            var route => Error(StatusCodes.Status404NotFound, $"The lab has no route {route}."),
        };
    }

    private static (object, int) Ok(object body) => (body, StatusCodes.Status200OK);

    private static (object, int) Error(int status, string error) => (new { Error = error }, status);

    /// <summary>A POST first waits for a request to follow.</summary>
    private async Task<(object, int)> TraceAsync(HttpContext http)
    {
        if (Picker.Tap is not { } tap)
            return Error(StatusCodes.Status501NotImplemented, ActorSampler.NotCounted);
        if (TraceKey.Parse(http.Request.Query["key"]) is not { } key)
            return Error(StatusCodes.Status400BadRequest, "The query needs a key, which is a number.");

        var waits = HttpMethods.IsPost(http.Request.Method);
        if (waits && !await Picker.FollowNextAsync(key, $"{http.Request.Query["text"]}", http.RequestAborted))
            return Error(StatusCodes.Status409Conflict, "Another command or page is already waiting for the next request.");
        return Ok(tap.Traces.Read(key));
    }
}
