using ActorDist.Cluster.Quorum;
using ActorDist.Node.Http;
using ActorDist.Node.Http.Bodies;
using ActorDist.Node.Http.Description;

namespace ActorDist.Node.Capabilities.Quorum;

/// <summary>The quorum store over HTTP: a value is a body, the context a header, siblings are 300 Multiple Choices.</summary>
internal static class QuorumRoutes
{
    /// <summary>Maps the routes under /v1/quorum.</summary>
    public static void MapQuorumRoutes(this IEndpointRouteBuilder routes)
    {
        const string Key = QuorumKeyPath.Prefix + "{bucket}/{key}";
        var services = routes.ServiceProvider;
        (int, Type?)[] returnedBody = [(200, typeof(QuorumJson.ObjectBody)), (200, RouteDescription.Bytes), (300, typeof(QuorumJson.ObjectBody))];
        var replicas = new Lazy<IQuorumReplicas>(services.GetRequiredService<IQuorumReplicas>, LazyThreadSafetyMode.PublicationOnly);
        var settings = new Lazy<QuorumSettings>(services.GetRequiredService<QuorumSettings>, LazyThreadSafetyMode.PublicationOnly);
        routes.MapGet(Key, Serve(async (http, quorum) =>
        {
            var key = QuorumKeyPath.Of(http);
            var outcome = await quorum.GetAsync(key, QuorumQuery.Reading(http.Request));
            await QuorumAnswer.WriteValuesAsync(http, key, outcome, replicas.Value.Ring);
        })).WithMetadata(new RouteDescription(
                "quorum",
                "Returns the value as bytes. If there are siblings, returns 300 with all of them as JSON.",
                RouteInput.Query("n", "The number of replicas of the key."),
                RouteInput.Query("r", "Replicas that must answer: a number, one, quorum or all."),
                RouteInput.Query("pr", "The number of replies that must come from primaries."),
                RouteInput.Switch("sloppy", "Whether fallbacks may stand in for primaries."),
                RouteInput.Switch("notfound-ok", "Whether a primary's not-found reply counts towards r."),
                RouteInput.Switch("basic-quorum", "Whether to stop once a majority has replied not found."),
                RouteInput.Switch("blocking-repair", "Completes read repair before replying, so that no later get returns an older value."),
                RouteInput.Query("timeout", "The request timeout, such as 500ms."),
                RouteInput.Header("Quorum-Session", "new, or the token from the previous reply, for read-your-writes and monotonic reads."))
        {
            Answer = typeof(QuorumJson.ObjectBody),
            Refusals = [404],
            OtherAnswers = [(200, RouteDescription.Bytes), (300, typeof(QuorumJson.ObjectBody))],
        });
        routes.MapPut(Key, Serve(async (http, quorum) =>
        {
            var key = QuorumKeyPath.Of(http);
            var (options, context) = (QuorumQuery.Writing(http.Request), QuorumQuery.Context(http.Request));
            var value = await RequestBody.ReadAsync(http.Request, settings.Value.Buckets.Of(key).ValueLimit, "value");
            var outcome = await quorum.PutAsync(key, value, context, options);
            await QuorumAnswer.WriteWrittenAsync(http, key, outcome, options.ReturnBody, replicas.Value.Ring);
        })).WithMetadata(RepeatRule.Harmless, new RouteDescription(
                "quorum",
                "Writes a value, replacing the values covered by the context.",
                RouteInput.Query("n", "The number of replicas of the key."),
                RouteInput.Query("w", "Replicas that must have it on disk: a number, one, quorum or all."),
                RouteInput.Query("pw", "The number of replies that must come from primaries."),
                RouteInput.Switch("sloppy", "Whether fallbacks may stand in for primaries."),
                RouteInput.Switch("return-body", "Returns the object's values after the write."),
                RouteInput.Query("timeout", "The request timeout, such as 500ms."),
                RouteInput.IdempotencyKey,
                RouteInput.Header("Quorum-Context", "The context from a get. The values that the get returned are replaced."),
                RouteInput.Header("Quorum-Session", "new, or the token from the previous reply, for read-your-writes and monotonic reads."))
        {
            Body = RouteDescription.Bytes,
            Status = 204,
            Refusals = [413],
            OtherAnswers = returnedBody,
        });
        routes.MapDelete(Key, Serve(async (http, quorum) =>
        {
            var key = QuorumKeyPath.Of(http);
            var options = QuorumQuery.Writing(http.Request);
            var outcome = await quorum.DeleteAsync(key, QuorumQuery.Context(http.Request), options);
            await QuorumAnswer.WriteWrittenAsync(http, key, outcome, options.ReturnBody, replicas.Value.Ring);
        })).WithMetadata(RepeatRule.Harmless, new RouteDescription(
                "quorum", "Deletes the values covered by the context.", RouteInput.Query("n", "The number of replicas of the key."),
                RouteInput.Query("w", "Replicas that must have it on disk: a number, one, quorum or all."),
                RouteInput.Query("pw", "The number of replies that must come from primaries."),
                RouteInput.Switch("sloppy", "Whether fallbacks may stand in for primaries."),
                RouteInput.Switch("return-body", "Returns the object's values after the write."),
                RouteInput.Query("timeout", "The request timeout, such as 500ms."),
                RouteInput.IdempotencyKey,
                RouteInput.Header("Quorum-Context", "The context from a get. The values that the get returned are replaced."),
                RouteInput.Header("Quorum-Session", "new, or the token from the previous reply, for read-your-writes and monotonic reads."))
        { Status = 204, OtherAnswers = returnedBody });
        routes.MapGet("/v1/quorum", RefusedRequestException.Answered<IQuorumReplicas>(services, async (http, on) =>
            await NodeJson.WriteAsync(http, StatusCodes.Status200OK, new QuorumJson.ReportsBody(await on.SurveyAsync())))).WithMetadata(new RouteDescription(
                "quorum", "Returns the status of each replica.")
            { Answer = typeof(QuorumJson.ReportsBody) });
        routes.MapPost("/v1/quorum/repair", RefusedRequestException.Answered<IQuorumReplicas>(services, async (http, on) =>
            await NodeJson.WriteAsync(http, StatusCodes.Status200OK, new QuorumJson.RepairsBody(await on.RepairAsync()))))
            .WithMetadata(RepeatRule.Harmless, new RouteDescription(
                "quorum", "Runs anti-entropy between the replicas now.")
            { Answer = typeof(QuorumJson.RepairsBody) });
        routes.MapGet("/v1/quorum-replicas/{bucket}/{key}", RefusedRequestException.Answered<IQuorumReplicas>(services, InspectAsync)).WithMetadata(new RouteDescription(
                "quorum", "Returns each replica's copy of an object.")
        { Answer = typeof(QuorumJson.PlacementBody) });

        RequestDelegate Serve(Func<HttpContext, IQuorum, Task> serve) => RefusedRequestException.Answered(services, serve);
    }

    private static async Task InspectAsync(HttpContext http, IQuorumReplicas replicas)
    {
        var key = new Core.Quorum.QuorumKey((string)http.Request.RouteValues["bucket"]!, (string)http.Request.RouteValues["key"]!);
        await NodeJson.WriteAsync(http, StatusCodes.Status200OK, new QuorumJson.PlacementBody(
            key.Text, replicas.PreferenceList(key), await replicas.InspectAsync(key)));
    }
}
