using System.Text.Json.Nodes;
using ActorDist.Node.Http.Description;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using Xunit;

namespace ActorDist.Node.Tests.Http;

/// <summary>The OpenAPI description of a node's routes.</summary>
public sealed class DescriptionSpec : IAsyncLifetime
{
    private WebApplication _app = null!;
    private HttpClient _http = null!;

    public async ValueTask InitializeAsync()
    {
        _app = LoopbackServer.Create().Build();
        _app.UseRouting();
        _app.MapShippedRoutes(hasOptionalRoutes: true);
        _http = await _app.StartWithClientAsync();
    }

    public ValueTask DisposeAsync()
    {
        _http.Dispose();
        return _app.DisposeAsync();
    }

    [Fact]
    public async Task Every_route_is_described_once()
    {
        var document = await DocumentAsync("/openapi.json");
        var described = document["paths"]!.AsObject().SelectMany(path => path.Value!.AsObject().Select(method => $"{method.Key.ToUpperInvariant()} {path.Key}"));
        var served = Routes().Where(route => route.Metadata.GetMetadata<IExcludeFromDescriptionMetadata>() is null)
            .SelectMany(route => route.Metadata.GetRequiredMetadata<IHttpMethodMetadata>().HttpMethods.Select(method => $"{method} {route.RoutePattern.RawText}"))
            .ToArray();
        Assert.True(served.Length > 70, $"only {served.Length} routes were found");
        Assert.Equal(served.Order(StringComparer.Ordinal), described.Order(StringComparer.Ordinal), StringComparer.Ordinal);
        var ids = document["paths"]!.AsObject().SelectMany(path => path.Value!.AsObject()).Select(method => (string)method.Value!["operationId"]!).ToArray();
        Assert.Equal(ids.Length, ids.Distinct(StringComparer.Ordinal).Count());
    }

    [Fact]
    public async Task Every_write_states_how_it_treats_a_repeat()
    {
        var document = await DocumentAsync("/openapi.json");
        var writes = (
            from route in Routes()
            from method in route.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods ?? []
            where method is not ("GET" or "HEAD" or "OPTIONS")
            let path = route.RoutePattern.RawText!
            select (Name: $"{method} {path}", Operation: document["paths"]![path]?[method.ToLowerInvariant()])).ToArray();

        Assert.True(writes.Length > 50, $"only {writes.Length} writes were found");
        Assert.Empty(writes.Where(write => write.Operation?["x-repeat"] is null).Select(write => write.Name));
        Assert.All(writes, write =>
        {
            var rule = (string?)write.Operation!["x-repeat"];
            var key = write.Operation["parameters"]?.AsArray().FirstOrDefault(input => (string?)input!["name"] is "Idempotency-Key");
            Assert.Equal(rule is "needs-key" or "depends", write.Operation["responses"]!["428"] is not null);
            Assert.Equal(rule is "needs-key", (bool?)key?["required"] == true);
        });
    }

    [Fact]
    public async Task Every_capability_has_a_document_with_the_shapes_of_its_bodies()
    {
        foreach (var capability in Routes().Select(route => route.Metadata.GetMetadata<RouteDescription>()?.Capability).OfType<string>().Append("autoscale").Distinct(StringComparer.Ordinal))
        {
            var document = await DocumentAsync($"/openapi/{capability}.json");
            Assert.Equal("3.1.0", (string?)document["openapi"]);
            Assert.NotEmpty(document["paths"]!.AsObject());
        }

        var registers = await DocumentAsync("/openapi/registers.json");
        var body = registers["paths"]!["/v1/registers/{key}/increment"]!["post"]!["requestBody"]!["content"]!["application/json"]!["schema"]!;
        Assert.Equal("delta", Assert.Single(body["properties"]!.AsObject()).Key);
    }

    private IEnumerable<RouteEndpoint> Routes() => ((IEndpointRouteBuilder)_app).DataSources.SelectMany(source => source.Endpoints).OfType<RouteEndpoint>();

    private async Task<JsonObject> DocumentAsync(string path) =>
        JsonNode.Parse(await _http.GetStringAsync(path, TestContext.Current.CancellationToken))!.AsObject();
}
