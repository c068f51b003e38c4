using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Akka.Actor;
using Akka.Hosting;

namespace ActorDist.SqlPeer;

/// <summary>Takes the same scaling request as an ActorDist node, so that the benchmark can use the same client.</summary>
internal static class Routes
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(15);

    public static void RequireToken(this WebApplication app, string token)
    {
        var expected = Encoding.UTF8.GetBytes($"Bearer {token}");
        app.Use((http, next) =>
        {
            var given = Encoding.UTF8.GetBytes(http.Request.Headers.Authorization.ToString());
            return CryptographicOperations.FixedTimeEquals(given, expected) ? next(http) : Results.Unauthorized().ExecuteAsync(http);
        });
    }

    /// <summary>The client accepts a reply only if it names its cluster.</summary>
    public static void NameCluster(this WebApplication app) => app.Use((http, next) =>
    {
        http.Response.Headers["Cluster-Id"] = NodeSetup.SystemName;
        return next(http);
    });

    public static void MapRoutes(this WebApplication app)
    {
        var groups = app.Services.GetRequiredService<IRequiredActor<ScalingGroup>>();
        app.MapPut("/v1/requests/{id}", async (string id, HttpRequest request, CancellationToken cancellation) =>
        {
            // The client sends no Content-Type, which the binding of a parameter would require.
            var body = await JsonSerializer.DeserializeAsync<Submission>(request.Body, JsonSerializerOptions.Web, cancellation)
                ?? throw new BadHttpRequestException("The body must have a groupId and a change.");
            return await groups.ActorRef.Ask<GroupSize>(new Scale(body.GroupId, id, body.Change), Timeout, cancellation);
        });
        app.MapGet("/v1/groups/{name}", (string name, CancellationToken cancellation) =>
            groups.ActorRef.Ask<GroupSize>(new GetSize(name), Timeout, cancellation));
    }

    private sealed record Submission(string GroupId, int Change);
}
