using System.CommandLine;
using System.Net.ServerSentEvents;
using System.Text.Json;
using ActorDist.Harness.Clients;
using ActorDist.Lab.Launcher;
using ActorDist.Lab.Traffic;
using Xunit;

namespace ActorDist.SystemTests.MainJob;

/// <summary>The verbs of cluster.sh on five simulated nodes, where the order of events does not depend on the machine's load.</summary>
[FullTier]
public sealed class SimulatedTimelineSpec() : ClusterTest(RealCluster.Of(5, Downing.OnCrashOrTimeout))
{
    [SimulatedFact]
    public async Task Each_cluster_command_reports_its_failover_mechanism_and_the_traffic_audit_holds()
    {
        await Eventually.HoldsAsync(async () => (await Cluster.ShardHomesAsync(Cluster.Nodes[0], Cancellation)).Count == 50);
        using var stop = new CancellationTokenSource();
        var traffic = new TrafficRun(Home, new TrafficOptions(Rate: 3)).RunAsync(report: null, stop.Token);

        await ExpectAsync("kill n2 n9", @"\A\z", exitCode: 1);
        Assert.Equal(5, Home.Running.Count);
        await ExpectAsync("kill n3 n2", "n2, n3 are dead.*(downed n[23] on crash evidence.*){2}20 shards moved");
        await ExpectAsync("start n2", "started.*joined +n2.*coordinator.*1[23] shards moved.* -> n2: ");
        await ExpectAsync("start n3", "10 shards moved");
        await ExpectAsync("stop n1", "stopping.*leaving.*removed.*takes over from n1.*10 shards moved");
        await ExpectAsync("pause n5 --watch", @"\] +0\.0 of.*\[#+ +\](?=.*\[#+\]).*phi passed the threshold.*resolver.* n5 -> ");

        await stop.CancelAsync();
        var audit = (await traffic).Audit;
        Assert.True(audit is { Verdict: "held", Removed: > 0 }, $"{audit}");
    }

    [SimulatedFact]
    public async Task Traffic_that_ends_without_a_majority_should_be_unknown()
    {
        var soFar = "";
        var traffic = new TrafficRun(Home, new TrafficOptions(Rate: 2, TimeSpan.FromSeconds(10)))
            .RunAsync(status => soFar = status.Audit.Verdict, Cancellation);
        await Eventually.HoldsAsync(() => soFar is "held");

        await ExpectAsync("kill n1 n2 n3", "only 2 of 5 members are left");

        Assert.Equal("unknown", (await traffic).Audit.Verdict);
    }

    [SimulatedFact]
    public async Task The_events_of_a_kill_should_follow_their_causes_in_lamport_time()
    {
        await Cluster.ShardHomesWithAsync(Cluster.Nodes, Cancellation);
        var (victim, survivors) = (Cluster.Node("n2"), Cluster.Others(Cluster.Node("n2")));
        await victim.KillAsync(Cancellation);
        await Cluster.MembersBecomeAsync(survivors, survivors, Cancellation);

        var events = new List<Row>();
        using var reply = await NodeHttp.OpenAsync(new Uri(survivors[0].Spec.Http, "events?kinds=crash,member"), "", Cancellation);
        await foreach (var item in SseParser.Create(await reply.Content.ReadAsStreamAsync(Cancellation)).EnumerateAsync(Cancellation))
        {
            if (JsonSerializer.Deserialize<Row>(item.Data, JsonSerializerOptions.Web) is { Subject: "n2" } row)
                events.Add(row);
            if (events.Count(each => each.Kind is "member-removed") == survivors.Count)
                break;
        }

        foreach (var kind in new[] { "crash-refused", "crash-decided", "member-down", "member-removed" })
        {
            // The simulator's wall clocks agree, so the earliest report of an event caused the others.
            var reports = events.Where(row => string.Equals(row.Kind, kind, StringComparison.Ordinal)).OrderBy(row => row.Time).ToList();
            Assert.True(reports.Count > 1, kind);
            Assert.All(reports, effect =>
            {
                var cause = reports.Find(row => string.Equals(row.Node, effect.From, StringComparison.Ordinal)) ?? reports[0];
                Assert.True(cause == effect || cause.Lamport < effect.Lamport, $"{cause} caused {effect}");
            });
        }
    }

    private async Task ExpectAsync(string line, string pattern, int exitCode = 0)
    {
        var console = Console.Out;
        await using var output = new StringWriter();
        Console.SetOut(output);
        try
        {
            var settings = new InvocationConfiguration { ProcessTerminationTimeout = null, EnableDefaultExceptionHandler = false };
            var parsed = ClusterCommand.Create().Parse([.. line.Split(' '), "--home", Home.Folder]);
            Assert.Equal(exitCode, await parsed.InvokeAsync(settings, Cancellation));
        }
        finally
        {
            Console.SetOut(console);
            Console.WriteLine($"$ {line}\n{output}");
        }

        Assert.Matches($"(?s){pattern}", output.ToString());
    }

    private sealed record Row(string Node, DateTimeOffset Time, ulong Lamport, string Kind, string Subject, string? From);
}
