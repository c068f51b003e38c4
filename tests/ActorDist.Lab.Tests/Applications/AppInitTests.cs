using System.Text.Json.Nodes;
using ActorDist.Lab.AppInit;
using ActorDist.Lab.Applications;
using Xunit;

namespace ActorDist.Lab.Tests.Applications;

public sealed class AppInitTests : IDisposable
{
    private readonly TemporaryDirectory _folder = new();

    public AppInitTests() => File.WriteAllText(_folder["Shop.csproj"], "<Project />");

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(
        """
        app.MapGet("/", () => "Hello"); app.MapGet("/carts/{id}", Read);
        // app.MapPost("/carts/{id}/old/{item}", Add);
        app.MapPost("/carts/{cart:int}/items/{item}", Add);
        """,
        "set | POST /carts/{key}/items/{value} |  | GET /carts/{key}")]
    [InlineData(
        """
        var api = app.MapGroup("/api"); var carts = api.MapGroup("carts");
        carts.MapGet("/{id:guid}", Read);
        carts.MapPost("/{id}/items", async (Guid id, [FromBody] AddItem item, IRequiredActor<Cart> region) => await Add(id, item));
        public sealed record AddItem(int Quantity, string Sku, Guid RequestId);
        """,
        """set | POST /api/carts/{guid}/items | { "quantity": 1, "sku": "{value}", "requestId": "{id}" } | GET /api/carts/{guid}""")]
    [InlineData(
        """app.MapGet("/names/{key}", (string key) => 1); app.MapPut("/names/{key}", (string key, string name, int? ttl) => 1);""",
        "register | PUT /names/{key}?name={value} |  | GET /names/{key}")]
    [InlineData(
        """
        [ApiController]
        [Route("api/[controller]")]
        public class AccountsController(IRequiredActor<Account> region) : ControllerBase
        {
            [HttpGet("{id}")]
            public Task<long> Balance(string id) => Ask(id);

            [HttpPost("{id}/deposits")]
            [ProducesResponseType(200)]
            public async Task<IActionResult> DepositAsync(string id, Deposit deposit) { return Ok(); }
        }
        public class Deposit { public string? Note { get; set; } public long Amount { get; init; } }
        """,
        """counter | POST /api/Accounts/{key}/deposits | { "note": "test", "amount": {value} } | GET /api/Accounts/{key}""")]
    [InlineData("""app.MapGet("/weather", () => 1); app.MapPost("/login/{user}", Login);""", " |  |  | ")]
    public void The_check_is_the_likeliest_pair_of_routes_in_the_sources(string source, string expected)
    {
        var guess = CheckGuess.From(SourceEndpoints.Parse([source]));

        Assert.Equal(expected, $"{guess?.Model} | {guess?.Write} | {guess?.Body} | {guess?.Read}");
    }

    [Fact]
    public void An_OpenAPI_document_gives_a_file_that_the_lab_reads_and_nothing_is_overwritten()
    {
        File.WriteAllText(_folder["api.json"], """
            { "openapi": "3.1.1", "paths": {
                "/orders/{id}": {
                  "parameters": [{ "name": "id", "in": "path", "schema": { "type": "string", "format": "uuid" } }], "get": {} },
                "/orders/{id}/lines": { "post": {
                  "parameters": [{ "name": "id", "in": "path", "schema": { "type": "string", "format": "uuid" } }],
                  "requestBody": { "content": { "application/json": { "schema": { "$ref": "#/components/schemas/Line" } } } } } } },
              "components": { "schemas": { "Line": { "properties": {
                "count": { "type": ["integer", "string"] }, "extra": true, "sku": { "type": "string" } } } } } }
            """);

        InitCommand.Run(_folder.Path, document: null);

        var check = AppFile.At(_folder[AppFile.Name]).Check;
        Assert.Equal("POST /orders/{guid}/lines", check.Write);
        Assert.Equal("""{"count":1,"sku":"{value}"}""", check.Body);
        Assert.Equal("GET /orders/{guid}", check.Read);

        string[] files = [_folder[AppFile.Name], _folder[AppFileSchema.Name]];
        Assert.All(files, file => Assert.True(File.Exists(file)));
        Array.ForEach(files, file => File.WriteAllText(file, "mine"));
        InitCommand.Run(_folder.Path, document: null);
        Assert.All(files, file => Assert.Equal("mine", File.ReadAllText(file)));
    }

    [Fact]
    public void The_schema_describes_every_field_and_allows_no_others()
    {
        var schema = AppFileSchema.Described();
        var fields = schema["properties"]!;
        JsonNode[] objects = [schema, fields["check"]!, fields["traffic"]!, fields["groups"]!["additionalProperties"]!];

        Assert.Equal(typeof(CheckPlan).GetProperties().Length, fields["check"]!["properties"]!.AsObject().Count);
        Assert.All(objects, each => Assert.False((bool)each["additionalProperties"]!));
        Assert.All(objects.SelectMany(each => each["properties"]!.AsObject()), field => Assert.NotEmpty($"{field.Value!["description"]}"));
    }
}
