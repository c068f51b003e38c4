using System.Globalization;
using System.Net.Security;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.Extensions.DependencyInjection;

namespace ActorDist.Autoscale.Tests.Cloud.OpenStack;

/// <summary>
/// A fake Keystone and Nova on loopback, following their API references and <c>nova/compute/api.py</c>. Tokens expire, listings are
/// paged with a marker, server names are not unique, and unknown fields are rejected. Tests inject faults one request at a time.
/// </summary>
internal sealed class LoopbackOpenStack : IAsyncDisposable
{
    public const string Project = "a6944d763bf64ee6a275f1263fae0352";
    public const string Secret = "rEaqvJka48mpv";

    /// <summary>Nova's <c>[api]max_limit</c>, as shipped.</summary>
    public const int MaxLimit = 1000;

    // What `nova/api/openstack/compute/schemas/servers.py` allows in a server from microversion 2.67 on.
    private static readonly HashSet<string> Fields = new(StringComparer.Ordinal)
    {
        "name", "imageRef", "flavorRef", "adminPass", "metadata", "networks", "OS-DCF:diskConfig", "accessIPv4", "accessIPv6", "availability_zone",
        "block_device_mapping", "block_device_mapping_v2", "config_drive", "key_name", "min_count", "max_count", "return_reservation_id",
        "security_groups", "user_data", "description", "tags", "trusted_image_certificates",
    };

    private readonly WebApplication _app;
    private readonly Lock _gate = new();
    private readonly HashSet<string> _tokens = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Queue<Trouble>> _troubles = new(StringComparer.Ordinal);

    private LoopbackOpenStack(WebApplication app) => _app = app;

    public Uri Address => new(_app.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!.Addresses.First());

    public string AuthUrl => $"{Address}identity/v3";

    /// <summary>The newest first, as Nova lists them.</summary>
    public List<JsonObject> Servers { get; } = [];

    public List<JsonObject> Logins { get; } = [];

    public List<JsonObject> Creations { get; } = [];

    public List<string> Calls { get; } = [];

    /// <summary>The regions that have a compute service.</summary>
    public string[] Regions { get; set; } = ["RegionOne"];

    /// <summary>The lifetime of a token, on Keystone's clock.</summary>
    public TimeSpan Lifetime { get; set; } = TimeSpan.FromHours(1);

    /// <summary>Called after each page, before the client can request the next one.</summary>
    public Action AfterPage { get; set; } = () => { };

    /// <summary>The servers of a cell that is down.</summary>
    public HashSet<JsonObject> DownCell { get; } = [];

    /// <summary>Whether new servers land in that cell just before it goes down.</summary>
    public bool CreatesInDownCell { get; set; }

    /// <summary>Whether the newest server is both a build request and a row of its cell, as it is briefly during scheduling.</summary>
    public bool IsScheduling { get; set; }

    /// <summary>If set, every build ends in ERROR with this message.</summary>
    public string? BuildFault { get; set; }

    public static async Task<LoopbackOpenStack> StartAsync(CancellationToken cancellation, SslStreamCertificateContext? tls = null)
    {
        var https = new TlsHandshakeCallbackOptions
        {
            OnConnection = _ => ValueTask.FromResult(new SslServerAuthenticationOptions { ServerCertificateContext = tls }),
        };
        var app = LoopbackServer.Create(tls is null ? null : kestrel => kestrel.Listen(LoopbackServer.Free, port => port.UseHttps(https)))
            .Build();
        var cloud = new LoopbackOpenStack(app);
        app.Run(cloud.AnswerAsync);
        await app.StartAsync(cancellation);
        return cloud;
    }

    public async ValueTask DisposeAsync() => await _app.DisposeAsync();

    /// <summary>Injects a fault into the next request with this HTTP method.</summary>
    public void Next(string method, Trouble trouble)
    {
        lock (_gate)
        {
            if (!_troubles.TryGetValue(method, out var queue))
                _troubles[method] = queue = [];
            queue.Enqueue(trouble);
        }
    }

    /// <summary>Revokes all tokens.</summary>
    public void Revoke()
    {
        lock (_gate)
        {
            _tokens.Clear();
        }
    }

    /// <summary>Adds a server directly, without an API request.</summary>
    public JsonObject Add(string name, JsonObject metadata, string status = "ACTIVE")
    {
        var server = new JsonObject
        {
            ["id"] = Guid.NewGuid().ToString(),
            ["status"] = status,
            ["tenant_id"] = Project,
            ["created"] = DateTimeOffset.UtcNow.ToString("yyyy-MM-ddTHH:mm:ssZ", CultureInfo.InvariantCulture),
            ["links"] = new JsonArray(),
            ["name"] = name,
            ["metadata"] = metadata,
        };
        lock (_gate)
        {
            Servers.Insert(0, server);
        }

        return server;
    }

    private static JsonObject Fault(string name, int code, string message) => new()
    {
        [name] = new JsonObject { ["code"] = code, ["message"] = message },
    };

    private static Task ReplyAsync(HttpContext context, int status, JsonObject? body)
    {
        context.Response.StatusCode = status;
        if (body is null)
            return Task.CompletedTask;
        context.Response.ContentType = "application/json";
        return context.Response.WriteAsync(body.ToJsonString());
    }

    /// <summary>Nova's validation error for a request body, or null if the body is valid.</summary>
    private static string? WrongWith(JsonObject body)
    {
        if (body["server"] is not JsonObject server || body.Count != 1)
            return "Invalid input for field/attribute server.";
        foreach (var required in new[] { "name", "flavorRef", "networks" })
        {
            if (server[required] is null)
                return $"Invalid input for field/attribute server. '{required}' is a required property";
        }

        if (server.Select(field => field.Key).FirstOrDefault(field => !Fields.Contains(field)) is { } unknown)
            return $"Invalid input for field/attribute server. Additional properties are not allowed ('{unknown}' was unexpected)";
        foreach (var (key, value) in server["metadata"] as JsonObject ?? [])
        {
            if (!key.All(letter => char.IsAsciiLetterOrDigit(letter) || "-_:. ".Contains(letter, StringComparison.Ordinal)) || ((string)value!).Length > 255)
                return $"Invalid input for field/attribute {key}.";
        }

        return null;
    }

    private async Task AnswerAsync(HttpContext context)
    {
        var (method, path) = (context.Request.Method, context.Request.Path.Value!);
        var body = context.Request.ContentLength > 0 ? (JsonObject)(await JsonNode.ParseAsync(context.Request.Body))! : null;
        var isLogin = path.StartsWith("/identity/", StringComparison.Ordinal);
        Trouble? trouble = null;
        lock (_gate)
        {
            Calls.Add($"{method} {path}{context.Request.QueryString}");
            if (_troubles.TryGetValue(isLogin ? "LOGIN" : method, out var queue))
                queue.TryDequeue(out trouble);
        }

        if (trouble is { IsDone: false })
        {
            await trouble.SpoilAsync(context);
            return;
        }

        var (status, answer) = isLogin ? LogIn(context, path, body!) : Compute(context, method, path, body);
        if (trouble is not null)
            await trouble.SpoilAsync(context);
        else
            await ReplyAsync(context, status, answer);
    }

    private (int Status, JsonObject? Body) LogIn(HttpContext context, string path, JsonObject body)
    {
        if (path is not "/identity/v3/auth/tokens")
            return (404, Fault("error", 404, "(http://localhost): The resource could not be found."));
        lock (_gate)
        {
            Logins.Add(body);
            var identity = body["auth"]!["identity"]!;
            if ((string?)(identity["application_credential"]?["secret"] ?? identity["password"]?["user"]?["password"]) is not Secret)
                return (401, Fault("error", 401, "The request you have made requires authentication."));
            var token = $"gAAAA-{Logins.Count}";
            _tokens.Add(token);
            context.Response.Headers["X-Subject-Token"] = token;
        }

        // Keystone's clock is a year behind, which must not matter.
        var issued = DateTimeOffset.UtcNow.AddYears(-1);
        return (201, new JsonObject
        {
            ["token"] = new JsonObject
            {
                ["methods"] = identityMethods(body),
                ["issued_at"] = issued.ToString("yyyy-MM-ddTHH:mm:ss.ffffffZ", CultureInfo.InvariantCulture),
                ["expires_at"] = (issued + Lifetime).ToString("yyyy-MM-ddTHH:mm:ss.ffffffZ", CultureInfo.InvariantCulture),
                ["catalog"] = new JsonArray(Service("identity", "identity"), Service("compute", $"compute/v2.1/{Project}"), Service("compute_legacy", "old/v2")),
            },
        });

        static JsonNode identityMethods(JsonObject body) => body["auth"]!["identity"]!["methods"]!.DeepClone();
    }

    private JsonObject Service(string type, string path) => new()
    {
        ["type"] = type,
        ["name"] = type,
        ["endpoints"] = new JsonArray([.. Regions.SelectMany(region => new[] { "admin", "internal", "public" }.Select(face => new JsonObject
        {
            ["region"] = region,
            ["region_id"] = region,
            ["interface"] = face,
            ["url"] = face is "public" ? $"{Address}{path}" : $"http://{face}.invalid/{path}",
        }))]),
    };

    private (int Status, JsonObject? Body) Compute(HttpContext context, string method, string path, JsonObject? body)
    {
        lock (_gate)
        {
            if (!_tokens.Contains(context.Request.Headers["X-Auth-Token"].ToString()))
                return (401, Fault("error", 401, "The request you have made requires authentication."));
            if (context.Request.Headers["OpenStack-API-Version"].ToString() is not "compute 2.69")
                return (406, Fault("computeFault", 406, "Version is not supported by the API."));
            const string Root = $"/compute/v2.1/{Project}/servers";
            if (!path.StartsWith(Root, StringComparison.Ordinal))
                return (404, Fault("itemNotFound", 404, "The resource could not be found."));
            return (method, path[Root.Length..].Split('/')) switch
            {
                ("GET", ["", "detail"]) => List(context.Request.Query["marker"].ToString(), context.Request.Query["limit"]),
                ("POST", [""]) => Create(body!),
                (_, ["", var id, .. var rest]) when Servers.Find(server => HasId(server, id)) is { } server => (method, rest) switch
                {
                    ("GET", []) => (200, new JsonObject { ["server"] = View(server) }),
                    _ when DownCell.Contains(server) => (500, Fault("computeFault", 500, "Unexpected API Error.")),
                    _ when server["locked"] is not null => (409, Fault("conflictingRequest", 409, $"Instance {id} is locked")),
                    (_, ["metadata", _]) when (string?)server["status"] is not ("ACTIVE" or "PAUSED" or "SUSPENDED" or "SHUTOFF") =>
                        (409, Fault("conflictingRequest", 409, $"Cannot '{MetadataAction(method)}' instance {id} in {server["status"]}")),
                    ("DELETE", []) => Delete(server),
                    ("DELETE", ["metadata", var key]) => (((JsonObject)server["metadata"]!).Remove(key) ? 204 : 404, null),
                    ("PUT", ["metadata", var key]) when body?["meta"]?[key] is { } value =>
                        (200, new JsonObject { ["meta"] = new JsonObject { [key] = (string?)(server["metadata"]![key] = value.DeepClone()) } }),
                    _ => (405, null),
                },
                _ => (404, Fault("itemNotFound", 404, "Instance could not be found.")),
            };
        }
    }

    private static string MetadataAction(string method) => method is "DELETE" ? "delete metadata" : "update metadata";

    private static bool HasId(JsonObject server, string id) => string.Equals((string?)server["id"], id, StringComparison.Ordinal);

    private JsonNode View(JsonObject server) => DownCell.Contains(server)
        ? new JsonObject { ["id"] = (string?)server["id"], ["status"] = "UNKNOWN", ["created"] = (string?)server["created"] }
        : server.DeepClone();

    private (int Status, JsonObject Body) List(string marker, string? limit)
    {
        var size = limit is null ? MaxLimit : int.Parse(limit, CultureInfo.InvariantCulture);
        var from = 0;
        if (marker.Length > 0 && (from = Servers.FindIndex(server => HasId(server, marker)) + 1) == 0)
            return (400, Fault("badRequest", 400, $"marker [{marker}] not found"));
        // As get_all: build requests count toward the limit before duplicates are removed. Servers of a cell that is down appear only on
        // the first page, and only if it has room left and no limit was given.
        var requests = Servers.Take(IsScheduling && marker.Length == 0 ? 1 : 0);
        var rows = requests.Concat(Servers.Skip(from).Except(DownCell)).Take(size).ToArray();
        var page = Servers.Intersect(DownCell).Take(marker.Length == 0 && limit is null ? size - rows.Length : 0).Union(rows).ToArray();
        var body = new JsonObject { ["servers"] = new JsonArray([.. page.Select(View)]) };
        if (page.Length == size)
            body["servers_links"] = new JsonArray(new JsonObject { ["rel"] = "next", ["href"] = $"{Address}servers/detail?marker={page[^1]["id"]}" });
        foreach (var built in page.Where(server => (string?)server["status"] is "BUILD"))
        {
            built["status"] = BuildFault is null ? "ACTIVE" : "ERROR";
            if (BuildFault is not null)
                built["fault"] = new JsonObject { ["code"] = 500, ["message"] = BuildFault };
        }

        AfterPage();
        return (200, body);
    }

    private (int Status, JsonObject Body) Create(JsonObject body)
    {
        Creations.Add(body);
        if (WrongWith(body) is { } error)
            return (400, Fault("badRequest", 400, error));
        var server = Add((string)body["server"]!["name"]!, (JsonObject)(body["server"]!["metadata"] ?? new JsonObject()).DeepClone(), "BUILD");
        if (CreatesInDownCell)
            DownCell.Add(server);
        return (202, new JsonObject
        {
            ["server"] = new JsonObject { ["id"] = (string)server["id"]!, ["links"] = new JsonArray(), ["OS-DCF:diskConfig"] = "MANUAL", ["security_groups"] = new JsonArray() },
        });
    }

    private (int Status, JsonObject? Body) Delete(JsonObject server)
    {
        Servers.Remove(server);
        return (204, null);
    }
}

/// <summary>A fault that replaces the normal response to a request.</summary>
/// <param name="Status">The HTTP status, or 0 to close the connection without a response.</param>
/// <param name="Name">The fault's name.</param>
/// <param name="Message">The fault's message.</param>
internal sealed record Trouble(int Status, string Name = "computeFault", string Message = "Trouble")
{
    /// <summary>Whether the request takes effect despite the fault.</summary>
    public bool IsDone { get; init; }

    public string? RetryAfter { get; init; }

    public Task SpoilAsync(HttpContext context)
    {
        if (Status == 0)
        {
            context.Abort();
            return Task.CompletedTask;
        }

        context.Response.StatusCode = Status;
        context.Response.Headers.RetryAfter = RetryAfter;
        context.Response.ContentType = "application/json";
        return context.Response.WriteAsync(new JsonObject { [Name] = new JsonObject { ["code"] = Status, ["message"] = Message } }.ToJsonString());
    }
}
