using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using ActorDist.Harness.Links;
using Xunit;

namespace ActorDist.SystemTests.WholeApi;

/// <summary>Plays the same stories on five nodes and on a one-node cluster, which is the model, and compares every answer.</summary>
[FullTier]
public sealed class WholeApiSpec() : ClusterTest(RealCluster.Of(5, Downing.OnCrash, NoCloud))
{
    /// <summary>With a cloud, a group's state would depend on how far its servers are built.</summary>
    private const string NoCloud = "actordist.autoscale.cloud.url=\"\"";

    /// <summary>The routes that no story calls, because their answers differ between correct clusters or correct nodes.</summary>
    private static readonly string[] Unplayed =
    [
        // These describe or operate the cluster itself.
        "^/(?!v1)", "^/v1/(backups|doctor|faults|health|log|playground|replicas|traces|upgrade)", "/openapi.json$",
        // These show the copies on particular nodes, or a node's settings.
        "^/v1/quorum(-replicas/.*|/repair|)$", "/replicas$", "^/v1/crdts(/types)?$",
        // Streams, and edits that refer to a revision of one node's stream. CrdtResumeSpec and DocumentSpec change nodes.
        "/changes$", "^/v1/documents/",
        // These depend on a cloud.
        "/servers", "/explain$",
        // This exists for a benchmark of stock Akka.
        "^/v1/distributed-data/",
    ];

    private static Func<Task> Nothing => () => Task.CompletedTask;

    [SimulatedFact]
    public async Task A_client_that_changes_nodes_gets_the_answers_of_one_node() =>
        Assert.Empty(await CompareAsync(Copies.None, halfway: Nothing));

    [SimulatedFact(MaxSimulatedMinutes = 30)]
    public async Task A_client_that_changes_nodes_gets_the_answers_of_one_node_over_slow_links()
    {
        await new FaultSwitchLinks(() => Cluster.Nodes).BreakAsync(new LinkFault.Slow(Delay: "40ms"), Cancellation);

        Assert.Empty(await CompareAsync(Copies.None, halfway: Nothing));
    }

    [SimulatedFact(MaxSimulatedMinutes = 30)]
    public async Task A_client_that_changes_nodes_gets_the_answers_of_one_node_or_503_after_a_minority_dies()
    {
        var notDone = await CompareAsync(Copies.None, halfway: async () =>
        {
            await Home.Node("n2").KillAsync(Cancellation);
            await Home.Node("n4").KillAsync(Cancellation);
            await Cluster.MembersBecomeAsync(Home.Alive, Home.Alive, Cancellation);
        });

        // Only the quorum store has fewer than five replicas of a key.
        Assert.All(notDone, call => Assert.StartsWith("/v1/quorum/", call.Path, StringComparison.Ordinal));
        var unreadKeys = notDone.Count(call => call.Path.StartsWith("/v1/quorum/many/", StringComparison.Ordinal));
        Assert.InRange(unreadKeys, 1, Stories.QuorumKeys * 3 / 4);
    }

    [SimulatedFact]
    public async Task A_write_that_is_resent_without_a_key_applies_once() =>
        Assert.Empty(await CompareAsync(Copies.Resent, halfway: Nothing));

    [SimulatedFact(MaxSimulatedMinutes = 30)]
    public async Task A_late_copy_of_a_write_with_a_key_changes_nothing() =>
        Assert.Empty(await CompareAsync(Copies.Late, halfway: Nothing));

    [SimulatedFact(MaxSimulatedMinutes = 30)]
    public async Task A_late_copy_of_a_write_with_a_generated_key_changes_nothing() =>
        Assert.Empty(await CompareAsync(Copies.LateWithGeneratedKeys, halfway: Nothing));

    private static async Task AssertEveryRouteIsCalledAsync(HttpClient http, Uri node, List<List<Call>> stories)
    {
        var paths = JsonNode.Parse(await http.GetStringAsync(new Uri(node, "openapi.json"), Cancellation))!["paths"]!.AsObject();
        var routes = paths.Where(path => !Unplayed.Any(pattern => Matches(path.Key, pattern)))
            .SelectMany(path => path.Value!.AsObject().Select(method => $"{method.Key.ToUpperInvariant()} {path.Key}"))
            .ToList();
        var calls = stories.SelectMany(story => story).Select(call => $"{call.Method} {call.Path.Replace("$hook", "1/hook", StringComparison.Ordinal)}");

        var uncalled = routes.FindAll(route => !calls.Any(call => Matches(call, PatternOf(route))));

        Assert.NotEmpty(routes);
        Assert.True(uncalled.Count == 0, $"Add these routes to stories.txt: {string.Join(", ", uncalled)}");

        static string PatternOf(string route) =>
            $"^{string.Join('/', route.Split('/').Select(part => part.StartsWith('{') ? "[^/?]+" : part))}([?]|$)";

        static bool Matches(string text, string pattern) => Regex.IsMatch(text, pattern, RegexOptions.None, RealCluster.Deadline);
    }

    /// <summary>Plays the first half of every story, and then the second halves.</summary>
    private static async Task<List<(Call Call, string Answer)>> PlayAsync(
        HttpClient http, RealCluster cluster, List<List<Call>> stories, Copies copies, Func<Task> halfway)
    {
        var turn = 0;
        var clients = stories.ConvertAll(_ => new StoryClient(http, NextNode, copies, Cancellation));
        List<(Call, string)> answers = [];
        await PlayPartsAsync(story => story[..(story.Count / 2)]);
        await halfway();
        await PlayPartsAsync(story => story[(story.Count / 2)..]);
        return answers;

        Uri NextNode()
        {
            var alive = cluster.Home.Alive;
            return alive[turn++ % alive.Count].Spec.Http;
        }

        async Task PlayPartsAsync(Func<List<Call>, List<Call>> partOf)
        {
            foreach (var (story, client) in stories.Zip(clients))
            {
                foreach (var call in partOf(story))
                    answers.Add((call, await client.PlayAsync(call)));
            }
        }
    }

    /// <summary>Fails if an answer differs from the model's, unless it is 503. Returns the calls that got 503.</summary>
    private async Task<List<Call>> CompareAsync(Copies copies, Func<Task> halfway)
    {
        using var http = new HttpClient { Timeout = RealCluster.Deadline };
        var stories = await Stories.ReadAsync(http, Cluster.Nodes[0].Spec.Http, Cancellation);
        await AssertEveryRouteIsCalledAsync(http, Cluster.Nodes[0].Spec.Http, stories);
        List<(Call Call, string Answer)> expected;
        await using (var model = new RealCluster(RealCluster.Of(1, Downing.Off, NoCloud)))
        {
            await model.ResetAsync(Cancellation);
            expected = await PlayAsync(http, model, stories, Copies.None, Nothing);
        }

        var actual = await PlayAsync(http, Cluster, stories, copies, halfway);

        var outdated = expected.Where(each => !each.Answer.StartsWith($"{each.Call.Status}", StringComparison.Ordinal))
            .Select(each => $"{each.Call}\n  stories.txt expects {each.Call.Status}, but one node answers {each.Answer}");
        var wrong = expected.Zip(actual, (one, many) => (one.Call, One: one.Answer, Many: many.Answer))
            .Where(each => each.Many is not StoryClient.NotDone && !string.Equals(each.One, each.Many, StringComparison.Ordinal))
            .Select(each => $"{each.Call}\n  one node:   {each.One}\n  five nodes: {each.Many}");
        var faults = string.Join('\n', outdated.Concat(wrong));
        Assert.True(faults.Length == 0, faults);
        return [.. actual.Where(each => each.Answer is StoryClient.NotDone).Select(each => each.Call)];
    }
}
