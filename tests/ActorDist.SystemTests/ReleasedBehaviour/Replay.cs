using System.CommandLine.Parsing;
using System.Globalization;
using System.Text.Json.Nodes;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.ReleasedBehaviour;

/// <summary>Runs a script on a new cluster, with the node and pbm of one checkout.</summary>
internal sealed class Replay
{
    private readonly Dictionary<string, string> _variables = new(StringComparer.Ordinal);
    private readonly string _checkout;
    private readonly string _home;
    private readonly NodeSpec _node;

    private Replay(string checkout, string home, NodeSpec node)
    {
        _checkout = checkout;
        _home = home;
        _node = node;
        _variables["home"] = home;
    }

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>Returns the answer to each step that has one in this format.</summary>
    public static async Task<IReadOnlyDictionary<Step, JsonObject>> RunAsync(
        IReadOnlyList<Step> steps, ClusterSpec spec, string format, string checkout)
    {
        var program = Path.Combine(checkout, "artifacts/bin/ActorDist.Node/release/actordist");
        await using var cluster = new RealCluster(spec with { Nodes = [.. spec.Nodes.Select(node => node with { Program = program })] });
        await cluster.ResetAsync(Cancellation);
        var replay = new Replay(checkout, cluster.Home.Folder, spec.Nodes[0]);
        using var http = new HttpClient { BaseAddress = spec.Nodes[0].Http };
        Dictionary<Step, JsonObject> answers = [];
        foreach (var step in steps)
        {
            switch (step.Command.Split(' '))
            {
                case [""] or ["#", ..]:
                    break;
                case ["take", var field, "from", "pbm", .. var words]:
                    await replay.TakeAsync(field, string.Join(' ', words));
                    break;
                case ["wait", "for", var text, "in", "pbm", .. var words]:
                    await replay.WaitForAsync(text, string.Join(' ', words));
                    break;
                case ["pbm", .. var words]:
                    answers[step] = await replay.AnswerAsync(step, string.Join(' ', words), format);
                    break;
                default:
                    var reply = await replay.SendAsync(http, step);
                    if (format is Step.Json)
                        answers[step] = reply;
                    break;
            }
        }

        return answers;
    }

    private static JsonNode? Parse(string text) => text is ['{' or '[', ..] ? JsonNode.Parse(text) : text;

    private static string[] Lines(string output) => output.Split('\n', StringSplitOptions.RemoveEmptyEntries);

    private async Task<JsonObject> AnswerAsync(Step step, string command, string format)
    {
        var answer = new JsonObject();
        IEnumerable<string> lines;
        if (step.Option("first") is { } count)
        {
            lines = await ReadStreamAsync(command, format, int.Parse(count, CultureInfo.InvariantCulture), step.Option("during pbm"));
        }
        else
        {
            var result = await PbmAsync(command, format);
            answer["exit"] = result.ExitCode;
            lines = Lines(result.Output);
        }

        if (step.Option("last") is { } kept)
            lines = lines.TakeLast(int.Parse(kept, CultureInfo.InvariantCulture));

        var isJson = format is Step.Json;
        var output = new JsonArray([.. lines.Select(line => isJson ? Parse(line) : line)]);
        answer[isJson ? "output" : AnswerMask.RowsField] = AnswerMask.Normalize(output, step.NumbersVary);
        return answer;
    }

    private async Task<string[]> ReadStreamAsync(string command, string format, int count, string? trigger)
    {
        using var stream = StartPbm(command, format);
        await Eventually.HoldsAsync(
            async () =>
            {
                if (trigger is not null)
                    await PbmAsync(trigger, Step.Json);
                return stream.OutputSoFar.Count(character => character is '\n') >= count;
            },
            () => $"pbm {command} prints {count} lines; so far: {stream.OutputSoFar}");
        return Lines(stream.OutputSoFar)[..count];
    }

    private async Task TakeAsync(string field, string command)
    {
        var result = await PbmAsync(command, Step.Json);
        Assert.True(result.ExitCode == 0, $"pbm {command}: {result}");
        _variables[field] = JsonNode.Parse(result.LastLine)![field]!.ToString();
    }

    private async Task WaitForAsync(string text, string command)
    {
        var output = "";
        await Eventually.HoldsAsync(
            async () =>
            {
                output = (await PbmAsync(command, Step.Json)).Output;
                return output.Contains(text, StringComparison.Ordinal);
            },
            () => $"pbm {command} prints {text}; it printed: {output}");
    }

    private async Task<Script.Result> PbmAsync(string command, string format)
    {
        using var pbm = StartPbm(command, format);
        return await pbm.EndAsync();
    }

    private Script StartPbm(string command, string format)
    {
        List<string> arguments = [$"{NodeSpec.Loopback}:{_node.PbmPort}"];
        if (format is Step.Json)
            arguments.Add("--json");
        arguments.AddRange(CommandLineParser.SplitCommandLine(command).Select(Expand));
        return Script.StartInHome(Path.Combine(_checkout, "scripts/pbm"), _home, [.. arguments]);
    }

    /// <summary>Splitting removes double quotes, so a script writes single ones in JSON.</summary>
    private string Expand(string word) => _variables.Aggregate(
        word.Replace('\'', '"'), (text, variable) => text.Replace($"${variable.Key}", variable.Value, StringComparison.Ordinal));

    private async Task<JsonObject> SendAsync(HttpClient http, Step step)
    {
        var words = step.Command.Split(' ', 3);
        using var request = new HttpRequestMessage(new HttpMethod(words[0]), words[1]);
        if (words is [_, _, var content])
            request.Content = new StringContent(content);
        foreach (var header in step.Options.Select(option => option.Split(": ", 2)))
            request.Headers.Add(header[0], header[1]);

        using var response = await http.SendAsync(request, Cancellation);
        var answer = new JsonObject { ["status"] = (int)response.StatusCode };
        if (response.Headers.ETag is { } version)
            answer["etag"] = version.Tag.Trim('"');
        if (await response.Content.ReadAsStringAsync(Cancellation) is not "" and var text)
            answer["body"] = Parse(text);
        if (answer["body"] is JsonObject body)
            HostDiskWarnings.Remove(body, HostDiskWarnings.IsNearlyFull(_home));
        return answer;
    }
}
