using System.Buffers;
using ActorDist.Core.StateMachines;
using ActorDist.Node.Http;
using ActorDist.Node.Http.Description;
using Akka.Actor;
using Akka.DistributedData;

namespace ActorDist.Node.Capabilities.DistributedData;

/// <summary>
/// Exposes an Akka.DistributedData last-writer-wins register with majority reads and writes. Used only to benchmark the quorum store
/// against it with the same clients.
/// </summary>
internal static class DistributedDataRoutes
{
    private const string Route = "/v1/distributed-data/{key}";

    /// <summary>The read and write timeout, equal to the quorum store's.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    /// <summary>Maps /v1/distributed-data/{key}.</summary>
    public static void MapDistributedDataRoutes(this IEndpointRouteBuilder routes)
    {
        routes.MapGet(Route, RefusedRequestException.Answered<ActorSystem>(routes.ServiceProvider, GetAsync)).WithMetadata(new RouteDescription(
                "distributed-data", "Reads the value from a majority of the nodes.")
        { Answer = RouteDescription.Bytes, Refusals = [404] });
        routes.MapPut(Route, RefusedRequestException.Answered<ActorSystem>(routes.ServiceProvider, PutAsync))
            .WithMetadata(RepeatRule.Harmless, new RouteDescription(
                "distributed-data", "Writes the value to a majority of the nodes.", RouteInput.IdempotencyKey)
            {
                Body = RouteDescription.Bytes,
                Status = 204,
                Refusals = [413],
            });
    }

    private static async Task PutAsync(HttpContext http, ActorSystem system)
    {
        var key = KeyOf(http);
        var value = await RequestBody.ReadAsync(http.Request, RegisterState.MaxContentBytes, "value");
        var self = Akka.Cluster.Cluster.Get(system).SelfUniqueAddress;
        var update = Dsl.Update(
            key, new LWWRegister<byte[]>(self, []), new WriteMajority(Timeout), register => register.WithValue(self, value));
        var answer = await AskAsync<IUpdateResponse>(system, update);
        if (answer.IsSuccessful)
        {
            http.Response.StatusCode = StatusCodes.Status204NoContent;
            return;
        }

        await NodeJson.WriteErrorAsync(http, StatusCodes.Status503ServiceUnavailable, $"Not written to a majority: {answer.GetType().Name}.");
    }

    private static async Task GetAsync(HttpContext http, ActorSystem system)
    {
        var key = KeyOf(http);
        var answer = await AskAsync<IGetResponse>(system, Dsl.Get(key, new ReadMajority(Timeout)));
        if (answer.IsFound)
        {
            var value = answer.Get(key).Value;
            http.Response.ContentType = "application/octet-stream";
            http.Response.ContentLength = value.Length;
            http.Response.BodyWriter.Write(value);
            return;
        }

        await (answer is NotFound
            ? NodeJson.WriteErrorAsync(http, StatusCodes.Status404NotFound, $"There is no register {key.Id}.")
            : NodeJson.WriteErrorAsync(
                http, StatusCodes.Status503ServiceUnavailable, $"Not read from a majority: {answer.GetType().Name}."));
    }

    private static async Task<T> AskAsync<T>(ActorSystem system, object message)
    {
        try
        {
            return await Akka.DistributedData.DistributedData.Get(system).Replicator.Ask<T>(message, Timeout + Timeout);
        }
        catch (AskTimeoutException)
        {
            throw new RefusedRequestException(
                StatusCodes.Status503ServiceUnavailable,
                    "This node's replicator did not answer in time. A write may still have taken effect.");
        }
    }

    private static LWWRegisterKey<byte[]> KeyOf(HttpContext http) => new((string)http.Request.RouteValues["key"]!);
}
