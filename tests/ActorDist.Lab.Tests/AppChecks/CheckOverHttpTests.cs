using System.Collections.Concurrent;
using System.Net;
using ActorDist.Lab.AppChecks;
using ActorDist.Lab.Applications;
using ActorDist.Testbed.Processes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace ActorDist.Lab.Tests.AppChecks;

/// <summary>The check's client, trial and audit against a web server with two ports. A third node is a worker without HTTP.</summary>
public sealed class CheckOverHttpTests : IAsyncDisposable
{
    private static readonly CheckPlan Carts = new() { Write = "POST /{key}/{value}", Read = "GET /{key}" };

    private readonly NodeSpec[] _nodes = [.. Enumerable.Range(1, 3).Select(number => NodeSpec.WithFreePorts(number).ForApplication())];
    private readonly ConcurrentDictionary<string, ConcurrentQueue<string>> _stored = new(StringComparer.Ordinal);
    private WebApplication? _server;
    private CheckClient? _client;

    /// <summary>Gets the node's number, the key and its values. A number below 600 is a status.</summary>
    private Func<int, string, string[], string> _show = (_, _, values) => $"[{string.Join(',', values)}]";

    private int _writeStatus = 204;
    private string _location = "/carts/4";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask DisposeAsync()
    {
        _client?.Dispose();
        if (_server is not null)
            await _server.DisposeAsync();
    }

    [Theory]
    [InlineData("<li>item-VALUE</li>", null, null)]
    [InlineData("<a href='/VALUE'>VALUE</a>", null, 2)]
    [InlineData("""{"sku": "VALUE", "name": "Item VALUE"},""", "$.Items[*].sku", null)]
    public async Task Values_are_found_in_any_reply(string item, string? field, int? occurrences)
    {
        _show = (_, _, values) =>
            $$"""{"items": [{{string.Concat(values.Select(value => item.Replace("VALUE", value, StringComparison.Ordinal)))}} {}]}""";

        Assert.Null(await TryAsync(Carts with { Field = field, Occurrences = occurrences }));
        Assert.Equal(new AuditResult(null, 0, null), await AuditAsync());
        Assert.Equal(["n1", "n2"], _client!.Nodes.Select(node => node.Name), StringComparer.Ordinal);
    }

    [Theory]
    [InlineData("[]", "Lost")]
    [InlineData("404", "Lost")]
    [InlineData("[VALUES,VALUES]", "Repeated")]
    [InlineData("503", "unread")]
    [InlineData("401", "unread")]
    public async Task One_node_with_a_wrong_answer_is_enough_to_fail_an_audit(string answer, string expected)
    {
        Assert.Null(await TryAsync(Carts));
        _show = (node, _, values) =>
            (node == 2 ? answer : "[VALUES]").Replace("VALUES", string.Join(',', values), StringComparison.Ordinal);

        var audit = await AuditAsync();

        Assert.Equal(expected, audit.Violation?.Kind.ToString() ?? (audit.UnreadKeys > 0 ? "unread" : "held"));
    }

    [Fact]
    public async Task A_replica_may_lag_during_an_audit()
    {
        Assert.Null(await TryAsync(Carts));
        var seen = new ConcurrentDictionary<string, bool>(StringComparer.Ordinal);
        _show = (node, key, values) => node == 2 && seen.TryAdd(key, value: true) ? "[]" : $"[{string.Join(',', values)}]";

        Assert.Equal(new AuditResult(null, 0, null), await AuditAsync(lagTime: TimeSpan.FromMinutes(1)));
        Assert.NotEmpty(seen);
    }

    [Theory]
    [InlineData("set", "[]", "does not show the acknowledged write")]
    [InlineData("set", "[VALUES,VALUES]", "--occurrences 2")]
    [InlineData("set", "500", "The read fails on a healthy cluster")]
    [InlineData("register", "[VALUES]", "shows several values")]
    [InlineData("counter", """{"total": 7, "version": 3}""", "has 2 numbers")]
    public async Task A_read_that_cannot_give_a_verdict_is_reported_with_its_reply(string model, string answer, string reason)
    {
        _show = (_, _, values) => answer.Replace("VALUES", string.Join(',', values), StringComparison.Ordinal);

        var failure = await TryAsync(Carts with { Model = model });

        Assert.Contains(reason, failure?.Reason, StringComparison.Ordinal);
        Assert.NotNull(failure?.Answer);
    }

    [Theory]
    [InlineData(null, "If it returns a page")]
    [InlineData(10, null)]
    public async Task A_read_that_returns_a_page_is_no_loss(int? writesPerKey, string? reason)
    {
        _show = (_, _, values) => $"[{string.Join(',', values.Take(10))}]";

        var failure = await TryAsync(Carts with { WritesPerKey = writesPerKey });

        Assert.Equal(reason is null, failure is null);
        Assert.Contains(reason ?? "", failure?.Reason ?? "", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/carts/17", true)]
    [InlineData("/error", false)]
    public async Task A_redirect_acknowledges_a_write_only_if_it_is_like_the_first(string location, bool isAcknowledged)
    {
        _writeStatus = 302;
        Assert.Null(await TryAsync(Carts));
        _location = location;

        Assert.Equal(isAcknowledged, (await _client!.StepAsync(Cancellation)).Write.Acknowledgement is not null);
    }

    [Fact]
    public async Task A_read_that_echoes_its_ID_proves_no_write()
    {
        _show = (_, key, _) => $"order {key}";

        var failure = await TryAsync(new CheckPlan { Write = "POST /{id}/x", Read = "GET /{id}" });

        Assert.Contains("never sent", failure?.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_rejected_write_is_reported_with_its_status()
    {
        _writeStatus = 415;

        Assert.Matches("(?s)^The write fails.*on n1: 415", $"{await TryAsync(Carts)}");
    }

    [Fact]
    public async Task A_counter_may_start_at_any_total_and_show_its_key()
    {
        _show = (_, key, values) => $$"""{"id": {{key}}, "sum": {{1000 + values.Sum(value => int.Parse(value, provider: null))}}.00}""";

        Assert.Null(await TryAsync(Carts with { Model = "Counter" }));
        Assert.Equal(new AuditResult(null, 0, null), await AuditAsync());
    }

    [Theory]
    [InlineData(false, 1)]
    [InlineData(true, 2)]
    public async Task A_write_is_sent_again_only_with_retry(bool retry, int attempts)
    {
        Assert.Null(await TryAsync(Carts with { Retry = retry }));
        _writeStatus = 504;
        _client!.Retrying = () => _writeStatus = 204;

        var step = await _client.StepAsync(Cancellation);

        Assert.Equal(attempts, _stored.Values.SelectMany(values => values).Count(step.Write.Label.Equals));
    }

    private async Task<AuditResult> AuditAsync(TimeSpan lagTime = default)
    {
        for (var step = 0; step < 20; step++)
            await _client!.WriteAsync(_client.History.Next(_client.Now).Write, _nodes[step % 2]);

        var audit = new CheckAudit(_client!) { LagTime = lagTime, Timeout = TimeSpan.FromSeconds(lagTime == default ? 2 : 60) };
        return await audit.RunAsync(_client!.History.Keys, _client.Nodes, Cancellation);
    }

    private async Task<RouteFailure?> TryAsync(CheckPlan plan)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel =>
        {
            kestrel.Listen(IPAddress.Loopback, _nodes[0].AppPort!.Value);
            kestrel.Listen(IPAddress.Loopback, _nodes[1].AppPort!.Value);
        });
        _server = builder.Build();
        _server.Run(AnswerAsync);
        await _server.StartAsync(Cancellation);

        _client = new CheckClient(new CheckDefinition(plan), new Random(1)) { Timeout = TimeSpan.FromMinutes(1) };
        return await new RouteTrial(_client, Cancellation) { WarmUp = TimeSpan.Zero }.RunAsync(_nodes);
    }

    private Task AnswerAsync(HttpContext http)
    {
        var path = http.Request.Path.Value!.Split('/');
        var values = _stored.GetOrAdd(path[1], _ => []);
        if (HttpMethods.IsPost(http.Request.Method))
        {
            values.Enqueue(path[2]);
            http.Response.StatusCode = _writeStatus;
            http.Response.Headers.Location = _location;
            return Task.CompletedTask;
        }

        var answer = _show(_nodes.Single(node => node.AppPort == http.Connection.LocalPort).Number, path[1], [.. values]);
        if (int.TryParse(answer, provider: null, out var status))
            http.Response.StatusCode = status;
        return http.Response.WriteAsync(answer, http.RequestAborted);
    }
}
