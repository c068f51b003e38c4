using System.Net;
using System.Net.Sockets;
using ActorDist.Lab.Traffic;
using ActorDist.Testbed.Processes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace ActorDist.Lab.Tests.Applications;

public sealed class AppFinalReadsTests
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>Write 2 was resent. Each answer shows its value twice, and the second node's answers for write 2 vary.</summary>
    [Theory]
    [InlineData("[v2] [v2]", "held")]
    [InlineData("503|[v2] [v2]", "held")]
    [InlineData("[]|[v2] [v2]", "held")]
    [InlineData("[]", "violated: 1 acknowledged writes are lost")]
    [InlineData("404", "violated: 1 acknowledged writes are lost")]
    [InlineData("[v2] [v2] [v2] [v2]", "violated: 1 acknowledged writes are stored more than once")]
    [InlineData("401", "unknown: 3 answers contained [v{n}], but 1 writes could not be read again")]
    public async Task The_verdict_rests_on_what_every_node_shows_at_the_end(string answers, string expected)
    {
        var remaining = new Queue<string>(answers.Split('|'));

        var verdict = await JudgeAsync("[v{n}]", (node, id) => (node, id) switch
        {
            (2, "run-2") => remaining.Count > 1 ? remaining.Dequeue() : remaining.Peek(),
            (_, "run-1" or "run-2" or "run-3") => $"[v{id[^1]}] [v{id[^1]}]",
            _ => "404",
        });

        Assert.StartsWith(expected, verdict, StringComparison.Ordinal);
    }

    /// <summary>Only write 2 was resent. The answers for write 3 and for an unknown ID vary.</summary>
    [Theory]
    [InlineData("{id}", "run-3", "404", "held")]
    [InlineData("{id}", "run-3 run-30", "[]", "held")]
    [InlineData("{id}", "run-30", "404", "violated: 1 acknowledged writes are lost")]
    [InlineData("{id}", "run-3 run-3", "404", "violated: 1 acknowledged writes are stored more than once")]
    [InlineData("{n}", "run-3 run-3", "404", "unknown: 3 answers contained {n}, but some contained it more often")]
    [InlineData("{id}", "run-3", "no order ID", "unknown: 3 answers contained {id}, but so does the answer for an ID that was never")]
    public async Task An_echo_or_a_repeat_by_the_application_is_never_held(string expect, string third, string other, string expected)
    {
        var verdict = await JudgeAsync(expect, (_, id) => id switch
        {
            "run-1" or "run-2" => id,
            "run-3" => third,
            _ => other.Replace("ID", id, StringComparison.Ordinal),
        });

        Assert.StartsWith(expected, verdict, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("PUT /a/{id}|GET /a/{id}", null)]
    [InlineData("POST /a/{id}", "End the routes with a GET")]
    [InlineData("PUT /a/{key}|GET /a/{key}", "Put {id} into the paths")]
    [InlineData("PUT /a/{n}|GET /a/{n}", "an earlier run may have written the same values")]
    public void Writes_are_read_again_only_if_each_has_its_own_read(string routes, string? advice)
    {
        var obstacle = AppFinalReads.ObstacleIn([.. routes.Split('|').Select(route => AppRoute.Parse(route))], "v{n}");

        Assert.Equal(advice is null, obstacle is null);
        Assert.Contains(advice ?? "", obstacle ?? "", StringComparison.Ordinal);
    }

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
        using var caller = new AppCaller([]);

        var sending = caller.SendAsync(node, AppRoute.Parse($"{method} /charges/1"), AppRoute.ValuesOf("run", 1), Timeout);
        using (var connection = await listener.AcceptTcpClientAsync(Cancellation))
        {
            using var request = new StreamReader(connection.GetStream());
            while (await request.ReadLineAsync(Cancellation) is not ("" or null))
                continue;

            // As after a kill, a second attempt would be refused, and so look as if nothing had been sent.
            listener.Stop();
        }

        Assert.StartsWith("No answer", (await sending)?.Text, StringComparison.Ordinal);
    }

    /// <summary>Reads three writes. The server gets a node's number and an ID, and gives a body or a status.</summary>
    private static async Task<string> JudgeAsync(string expect, Func<int, string, string> server)
    {
        NodeSpec[] nodes = [.. Enumerable.Range(1, 3).Select(number => NodeSpec.WithFreePorts(number).ForApplication())];
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());

        // The third node is a worker without HTTP.
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel =>
        {
            kestrel.Listen(IPAddress.Loopback, nodes[0].AppPort!.Value);
            kestrel.Listen(IPAddress.Loopback, nodes[1].AppPort!.Value);
        });
        await using var app = builder.Build();
        app.Run(AnswerAsync);
        await app.StartAsync(Cancellation);

        using var caller = new AppCaller([]);
        var reads = new AppFinalReads(caller, AppRoute.Parse("/{id}"), expect) { StaleTime = TimeSpan.FromMilliseconds(1) };
        var tally = new AppTally(new AppAnswers(3, 0, 0) { Expect = expect, Unverified = "not yet" });
        AcknowledgedWrite[] writes = [new("run", 1, WasResent: false), new("run", 2, WasResent: true), new("run", 3, WasResent: false)];
        tally.SetFinalReads(await reads.RunAsync(writes, nodes));

        var audit = tally.Totals.ToAudit();
        return $"{audit.Verdict}: {audit.Sentence}";

        Task AnswerAsync(HttpContext http)
        {
            var answer = server(nodes.Single(node => node.AppPort == http.Connection.LocalPort).Number, http.Request.Path.Value![1..]);
            if (int.TryParse(answer, provider: null, out var status))
                http.Response.StatusCode = status;
            return http.Response.WriteAsync(answer, http.RequestAborted);
        }
    }
}
