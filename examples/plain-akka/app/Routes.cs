using System.Collections.Immutable;
using Akka.Actor;
using Akka.Hosting;

namespace PlainAkka;

public static class Routes
{
    public static void MapRoutes(this WebApplication app)
    {
        app.MapPut("/requests/{id}", (string id, int servers, IRequiredActor<RequestEntity> region) => servers >= 0
            ? AskAsync(region, new ScaleUp(id, (uint)servers))
            : Task.FromResult(Results.BadRequest("This example can only add servers.")));
        app.MapGet("/servers", (IRequiredActor<ServerCounter> counter) => AskAsync(counter, new CountServers()));
        app.MapGet("/values/{key}", (string key, IRequiredActor<Replica> store) => AskAsync(store, new Get(key)));

        // The optional body is the clock from an earlier reply.
        app.MapPut("/values/{key}", (string key, string value, Dictionary<string, long>? seen, IRequiredActor<Replica> store) =>
            AskAsync(store, new Put(key, value, seen is null ? VectorClock.Empty : new VectorClock(seen.ToImmutableSortedDictionary()))));
    }

    private static async Task<IResult> AskAsync<T>(IRequiredActor<T> actor, object message)
    {
        try
        {
            return await (await actor.GetAsync()).Ask<object>(message, TimeSpan.FromSeconds(10)) switch
            {
                Unknown unknown => Results.Json(unknown, statusCode: 504),
                Found found => Results.Ok(new { found.Values, Clock = found.Clock.Entries }),
                var reply => Results.Ok(reply),
            };
        }
        catch (AskTimeoutException)
        {
            return Results.Json(new Unknown("No reply within 10 s. Send the request again."), statusCode: 504);
        }
    }
}
