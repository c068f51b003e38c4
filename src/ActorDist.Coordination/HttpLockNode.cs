using System.Text.Json.Nodes;
using ActorDist.Client;
using Akka.Actor;
using Akka.Configuration;

namespace ActorDist.Coordination;

/// <summary>A node of a separate ActorDist cluster.</summary>
internal sealed class HttpLockNode(NodeRequests requests, Uri node) : ILockNode
{
    /// <returns>A function that lists the known nodes, starting with the one that answered last.</returns>
    public static Func<IEnumerable<ILockNode>> Connect(ActorSystem system, Config config)
    {
        var requests = new NodeRequests(OptionsOf(config));
        system.RegisterOnTermination(requests.Dispose);
        return () => requests.InPreferredOrder().Select(node => new HttpLockNode(requests, node));
    }

    /// <summary>The lease's settings on top of the environment's.</summary>
    public static ClientOptions OptionsOf(Config config)
    {
        var options = ClientOptions.FromEnvironment();
        if (config.HasPath("nodes"))
        {
            var nodes = config.GetValue("nodes").IsString() ? config.GetString("nodes").Split(',') : config.GetStringList("nodes");
            options = nodes.Count == 0 ? options : options with { Nodes = [.. nodes.Select(AddressOf)] };
        }

        if (config.GetString("token-file", "") is { Length: > 0 } tokens)
        {
            var token = File.ReadLines(tokens).Select(line => line.Trim()).FirstOrDefault(line => line is [not '#', ..]);
            options = options with { Token = token ?? throw new ConfigurationException($"The lease's token-file {tokens} has no token.") };
        }

        if (config.GetString("authority", "") is { Length: > 0 } authority)
        {
            options.Authority.Clear();
            options.Authority.ImportFromPemFile(authority);
            if (options.Authority.Count == 0)
                throw new ConfigurationException($"The lease's authority {authority} has no certificate in PEM format.");
        }

        return options;
    }

    public async Task<bool> IsHeldAsync(string name, CancellationToken cancellation) =>
        (await SendAsync(HttpMethod.Get, LiveSession.RouteOf("lock", name), body: null, cancellation)).Expect().Json["state"]?["holders"]
            is JsonArray { Count: > 0 };

    public async Task<string> OpenAsync(TimeSpan lease, string owner, CancellationToken cancellation)
    {
        var body = new JsonObject { ["leaseMs"] = (long)lease.TotalMilliseconds, ["owner"] = owner };
        return (string)Field((await SendAsync(HttpMethod.Post, "sessions", body, cancellation)).Expect(), "session")!;
    }

    public async Task<long?> AcquireAsync(string name, string session, string owner, CancellationToken cancellation)
    {
        var body = new JsonObject { ["session"] = session, ["name"] = owner, ["noWait"] = true };
        var reply = (await SendAsync(HttpMethod.Post, $"{LiveSession.RouteOf("lock", name)}/acquire", body, cancellation)).Expect(409);
        return reply.Text("outcome") is "ok" or "already-held" ? (long)Field(reply, "token") : null;
    }

    public async Task<string[]> RenewAsync(string[] sessions, CancellationToken cancellation)
    {
        var reply = (await SendAsync(LiveSession.Renewal(sessions), cancellation)).Expect();
        return [.. Field(reply, "lost").AsArray().GetValues<string>()];
    }

    public async Task CloseAsync(string session, CancellationToken cancellation) =>
        (await SendAsync(HttpMethod.Delete, $"sessions/{Uri.EscapeDataString(session)}", body: null, cancellation)).Expect(404, 410);

    private static Uri AddressOf(string text) => Uri.TryCreate(text, UriKind.Absolute, out var url) && url.Scheme is "http" or "https"
        ? url
        : throw new ConfigurationException($"The lease's nodes include '{text}', which is not a URL such as https://node1.example:8081.");

    private JsonNode Field(Reply reply, string name) =>
        reply.Json[name] ?? throw new NotDoneException($"{node.Authority} replied without '{name}'; is it an ActorDist node?", mayBeDone: true);

    private Task<Reply> SendAsync(HttpMethod method, string route, JsonObject? body, CancellationToken cancellation) =>
        SendAsync(new Call(method, $"v1/recipes/{route}").WithJson(body), cancellation);

    private async Task<Reply> SendAsync(Call call, CancellationToken cancellation)
    {
        var reply = await requests.SendOnceAsync(node, call, cancellation);
        return reply.Outcome == Outcome.Decided
            ? reply
            : throw new NotDoneException($"{node.Authority}: {reply.Error}", mayBeDone: reply.Outcome == Outcome.Unknown);
    }
}
