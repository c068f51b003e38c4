using System.CommandLine.Parsing;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests;

/// <summary>
/// Replays the commands and requests in released-behaviour.txt, and expects the answers that the last release gave. New fields pass.
/// To record the answers, set ACTORDIST_RECORD_FROM to a built checkout of the release.
/// </summary>
[FullTier]
public sealed class ReleasedBehaviourSpec
{
    private const string AnswerPrefix = "  ";
    private const string Varies = "<varies>";
    private static readonly string Recording = Path.Combine(Script.Root, "tests/ActorDist.SystemTests/released-behaviour.txt");
    private static readonly JsonSerializerOptions Readable = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>Text for people may be reworded.</summary>
    private static readonly string[] Prose = ["error", "message", "details", "reason"];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Should_answer_as_the_last_release_did()
    {
        string[] steps = [.. File.ReadLines(Recording).Where(line => !IsAnswer(line))];
        if (Environment.GetEnvironmentVariable("ACTORDIST_RECORD_FROM") is { Length: > 0 } release)
        {
            var stable = (await RunAsync(steps, release)).Zip(await RunAsync(steps, release), Common);
            await File.WriteAllLinesAsync(Recording, steps.Zip(stable, (step, answer) => $"{step}\n{AnswerPrefix}{answer!.ToJsonString(Readable)}"), Cancellation);
        }

        string[] recorded = [.. File.ReadLines(Recording).Where(IsAnswer)];
        Assert.Equal(steps.Length, recorded.Length);
        string[] breaks =
        [
            .. steps.Zip(recorded, await RunAsync(steps, Script.Root)).Where(each => !Keeps(JsonNode.Parse(each.Second), each.Third))
                .Select(each => $"{each.First}\n released:{each.Second}\n now: {each.Third.ToJsonString(Readable)}"),
        ];
        Assert.True(breaks.Length == 0, string.Join('\n', breaks));
    }

    private static bool IsAnswer(string line) => line.StartsWith(AnswerPrefix, StringComparison.Ordinal);

    /// <summary>Masks times, random IDs and anything else that differs between two runs.</summary>
    private static JsonNode? Common(JsonNode? first, JsonNode? second) => (first, second) switch
    {
        (JsonObject left, JsonObject right) => new JsonObject(left.Where(field => right.ContainsKey(field.Key)).Select(field => KeyValuePair.Create(
            field.Key, field.Value is JsonValue && Prose.Contains(field.Key, StringComparer.Ordinal) ? Varies : Common(field.Value, right[field.Key])))),
        (JsonArray left, JsonArray right) when left.Count == right.Count => new JsonArray([.. left.Zip(right, Common)]),
        _ => JsonNode.DeepEquals(first, second) ? first?.DeepClone() : Varies,
    };

    private static bool Keeps(JsonNode? released, JsonNode? now) => (released, now) switch
    {
        (JsonObject left, JsonObject right) => left.All(field => Keeps(field.Value, right[field.Key])),
        (JsonArray left, JsonArray right) => left.Count == right.Count && left.Zip(right).All(pair => Keeps(pair.First, pair.Second)),
        _ => JsonNode.DeepEquals(released, now) || released?.ToString() is Varies && now is not null,
    };

    private static async Task<List<JsonObject>> RunAsync(string[] steps, string checkout)
    {
        // Collecting a tombstone raises the first version of later registers, so a slow run would get other answers.
        var spec = RealCluster.Of(1, Downing.Off, "actordist.registers.collect-after=30m");
        var node = spec.Nodes[0] with { Program = Path.Combine(checkout, "artifacts/bin/ActorDist.Node/release/actordist") };
        await using var cluster = new RealCluster(spec with { Nodes = [node] });
        await cluster.ResetAsync(Cancellation);
        using var http = new HttpClient { BaseAddress = node.Http };
        List<JsonObject> answers = [];
        foreach (var step in steps)
        {
            var answer = step.Split(' ', 2) is ["pbm", var command] ? await PbmAsync(command) : await SendAsync(http, step);
            if (answer["body"] is JsonObject body)
                HostDiskWarnings.Remove(body, HostDiskWarnings.IsNearlyFull(cluster.Home.Folder));

            answers.Add(answer);
        }

        return answers;

        async Task<JsonObject> PbmAsync(string command)
        {
            var run = await Script.RunAsync(
                Path.Combine(checkout, "scripts/pbm"), cluster.Home.Folder, [$"{NodeSpec.Loopback}:{node.PbmPort}", "--json", .. CommandLineParser.SplitCommandLine(command)]);
            return new() { ["exit"] = run.ExitCode, ["output"] = new JsonArray([.. run.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(Parse)]) };
        }
    }

    /// <summary>A step is <c>METHOD PATH [BODY] [| HEADER: VALUE]...</c>.</summary>
    private static async Task<JsonObject> SendAsync(HttpClient http, string step)
    {
        var parts = step.Split(" | ");
        var words = parts[0].Split(' ', 3);
        using var request = new HttpRequestMessage(new HttpMethod(words[0]), words[1]) { Content = words is [_, _, var body] ? new StringContent(body) : null };
        foreach (var header in parts[1..].Select(part => part.Split(": ", 2)))
            request.Headers.Add(header[0], header[1]);
        using var response = await http.SendAsync(request, Cancellation);
        var answer = new JsonObject { ["status"] = (int)response.StatusCode };
        if (response.Headers.ETag is { } version)
            answer["etag"] = version.Tag.Trim('"');
        if (await response.Content.ReadAsStringAsync(Cancellation) is not "" and var text)
            answer["body"] = Parse(text);
        return answer;
    }

    private static JsonNode? Parse(string text) => text is ['{' or '[', ..] ? JsonNode.Parse(text) : text;
}
