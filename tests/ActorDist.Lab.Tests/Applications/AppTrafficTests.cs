using System.Net;
using System.Net.Sockets;
using System.Text;
using ActorDist.Lab.AppChecks;
using ActorDist.Lab.Applications;
using ActorDist.Lab.Traffic;
using ActorDist.Testbed.Processes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace ActorDist.Lab.Tests.Applications;

public sealed class AppTrafficTests
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1);

    [Theory]
    [InlineData("/orders/{key}", "GET /orders/3", null)]
    [InlineData("put /orders/{id}?size={n}", "PUT /orders/run-23?size=23", "default 23")]
    [InlineData("""POST /orders {"id": "{id}", "lines": {"a": 1}}""", "POST /orders", """{"id": "run-23", "lines": {"a": 1}}""")]
    [InlineData("""POST /query {"query":"{{carts}}"}""", "POST /query", """{"query":"{carts}"}""")]
    public void A_route_has_a_method_a_path_and_a_body_with_placeholders(string text, string call, string? body)
    {
        var route = AppRoute.Parse(text, "default {n}").Fill(AppRoute.ValuesOf("run", 23));

        Assert.Equal(call, $"{route}");
        Assert.Equal(body, route.Body);
    }

    [Theory]
    [InlineData("orders", "is not a route")]
    [InlineData("http://127.0.0.1:1/orders", "a path without a host")]
    [InlineData("FETCH /orders", "is not a route")]
    [InlineData("/my orders", "%20")]
    [InlineData("PUT /orders/{orderId}", "unknown placeholder {orderId}. Use one of: {id}, {n}, {key}")]
    public void A_mistaken_route_is_rejected_with_the_cause(string text, string cause) => Assert.Contains(
        cause,
        Assert.Throws<ClusterException>(() => AppRoute.Parse(text).Fill(AppRoute.ValuesOf("run", 1))).Message,
        StringComparison.Ordinal);

    [Fact]
    public void Another_route_does_not_inherit_the_expectation_of_the_projects_routes()
    {
        var file = new TrafficPlan { Routes = ["PUT /a"], Body = "1", Expect = "ok", Retry = true, Headers = ["Team: a"], Watch = "/sum" };

        Assert.Equal(file with { Expect = "done" }, new TrafficPlan { Expect = "done" }.Over(file));
        var typed = new TrafficPlan { Routes = ["PUT /b"] };
        Assert.Equal(typed with { Headers = file.Headers, Watch = "/sum" }, typed.Over(file));
    }

    [Fact]
    public void Each_request_counts_once_and_a_skipped_one_is_no_pass()
    {
        var tally = new AppTally(new AppAnswers(0, 0, 0) { Expect = "v1" });
        var schedule = new TrafficSchedule(new TrafficOptions(Rate: 6, TimeSpan.FromSeconds(1)));
        schedule.StartDue(TimeSpan.FromSeconds(1), TryStart, tally.Seconds);
        Assert.False(schedule.IsOver);
        schedule.StartDue(TimeSpan.FromSeconds(7), TryStart, tally.Seconds);
        Assert.True(schedule.IsOver);
        tally.Succeeded(new AppAnswer("n1", "GET /a", 200, "v1"), TimeSpan.FromMilliseconds(5));
        Assert.Equal("1 answers contained v1, but 1 requests were skipped. Lower the rate.", tally.Totals.ToAudit().Sentence);
        Assert.Equal("unknown", tally.Totals.ToAudit().Verdict);
        Assert.Equal("held", (tally.Totals with { Skipped = 0 }).ToAudit().Verdict);
        tally.Wrong(new AppAnswer("n2", "GET /a", 200, "v0\u001b[2J"));
        tally.Failed(new AppAnswer("n3", "GET /a", 504, "v1"));
        tally.Failed(new AppAnswer("n3", "GET /a", Status: null, "No answer"));

        var at = DateTimeOffset.UnixEpoch;
        tally.Seconds.End(at);
        tally.Seconds.End(at);
        Assert.Equal(new TrafficSample(at, 5, 1, 1, 0, 5, 5, Skipped: 1) { Failed = 2, Wrong = 1 }, tally.Seconds.Samples[0]);
        Assert.Equal(new TrafficSample(at, 0, 0, 1, 0, null, null) { Failed = 0, Wrong = 0 }, tally.Seconds.Samples[1]);
        Assert.Equal("violated", tally.Totals.ToAudit().Verdict);
        Assert.Equal("GET /a on n2: 200 v0 [2J", $"{tally.Totals.LastWrong}");

        bool TryStart()
        {
            if (tally.Seconds.Open == 5)
                return false;
            tally.Seconds.Sent();
            return true;
        }
    }

    [Fact]
    public void Right_answers_are_no_pass_if_other_requests_failed() =>
        Assert.Equal("unknown", new AppAnswers(Succeeded: 1, Failed: 9, Wrong: 0) { Expect = "fine" }.ToAudit().Verdict);

    [Fact]
    public void Unchecked_answers_are_no_pass() => Assert.Equal("unknown", new AppAnswers(100, 0, 0).ToAudit().Verdict);

    [Theory]
    [InlineData("POST")]
    [InlineData("PUT")]
    [InlineData("PATCH")]
    [InlineData("DELETE")]
    public async Task A_write_whose_connection_closes_is_sent_once_and_has_no_answer(string method)
    {
        var node = NodeSpec.WithFreePorts(1).ForApplication();
        using var listener = new TcpListener(IPAddress.Loopback, node.AppPort!.Value);
        listener.Start();
        using var caller = new AppCaller([], AppRoute.ValuesOf("run", 1));

        var route = AppRoute.Parse($"{method} /charges/1");
        var sending = caller.SendAsync(node, route, AppRoute.ValuesOf("run", 1), TimeSpan.FromMinutes(1));
        using (var connection = await listener.AcceptTcpClientAsync(TestContext.Current.CancellationToken))
        {
            using var request = new StreamReader(connection.GetStream());
            while (await request.ReadLineAsync(TestContext.Current.CancellationToken) is not ("" or null))
                continue;

            // As after a kill, a second attempt would be refused, and so look as if nothing had been sent.
            listener.Stop();
        }

        Assert.StartsWith("No answer", (await sending)?.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_call_carries_its_body_and_headers_and_follows_no_redirect()
    {
        var node = NodeSpec.WithFreePorts(1).ForApplication();
        using var caller = new AppCaller(["Idempotency-Key: {id}", "Content-Type: application/xml"], AppRoute.ValuesOf("run", 1));
        var values = AppRoute.ValuesOf("run", 7);
        Assert.Null(await caller.SendAsync(node, AppRoute.Parse("/"), values, Timeout));

        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, node.AppPort!.Value));
        await using var app = builder.Build();
        app.Run(EchoAsync);
        await app.StartAsync(TestContext.Current.CancellationToken);

        var answer = await caller.SendAsync(node, AppRoute.Parse("PUT /orders/{n} <order>{n}</order>"), values, Timeout);
        Assert.Equal("PUT /orders/7 run-7 application/xml <order>7</order>", answer?.Text);
        Assert.Equal(302, (await caller.SendAsync(node, AppRoute.Parse("/moved"), values, Timeout))?.Status);
    }

    private static async Task EchoAsync(HttpContext http)
    {
        var request = http.Request;
        if (request.Path.Value is "/moved")
            http.Response.Redirect("/orders");
        using var reader = new StreamReader(request.Body, Encoding.UTF8);
        var body = await reader.ReadToEndAsync(http.RequestAborted);
        var text = $"{request.Method} {request.Path} {request.Headers["Idempotency-Key"]} {request.ContentType} {body}";
        await http.Response.WriteAsync(text, http.RequestAborted);
    }
}
