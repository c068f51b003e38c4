using System.Text.RegularExpressions;
using Xunit;

namespace ActorDist.SystemTests.ForeignNodes;

/// <summary>Each exercise's starting point fails with the message that its page shows, and its solution passes.</summary>
[FullTier]
public sealed partial class LearnSpec : IDisposable
{
    private const string Command = "./scripts/lab.sh node test ";
    private const int AtOnce = 4;
    private static readonly string Root = Path.GetFullPath(Path.Combine(AppContext.BaseDirectory, "../../../.."));
    private readonly string _home = Directory.CreateTempSubdirectory("actordist-learn-").FullName;

    public void Dispose() => Directory.Delete(_home, recursive: true);

    [Fact]
    public async Task Should_fail_each_starting_point_and_pass_each_solution()
    {
        var pages = Directory.GetFiles(Path.Combine(Root, "docs/learn/exercises"), "?-*.md").Order(StringComparer.Ordinal).ToArray();
        Assert.Equal(7, pages.Length);
        using var turns = new SemaphoreSlim(AtOnce);
        var wrong = await Task.WhenAll(pages.SelectMany(page => (Task<string?>[])[RunAsync(page, "start", "Start"), RunAsync(page, "solved", "Solved")]));
        Assert.True(Array.TrueForAll(wrong, one => one is null), string.Join('\n', wrong.OfType<string>()));

        async Task<string?> RunAsync(string page, string folder, string program)
        {
            var lines = await File.ReadAllLinesAsync(page, TestContext.Current.CancellationToken);
            var command = lines.Single(line => line.StartsWith(Command, StringComparison.Ordinal));
            var expected = folder is "start" ? lines.Single(line => line.StartsWith("violated", StringComparison.Ordinal)) : "held";

            // Use the program that was built with the tests. Another test covers building from source with --bin.
            var arguments = command[Command.Length..].Replace("examples/learn/start", Path.Combine(Root, $"artifacts/bin/{program}/release/{program}"), StringComparison.Ordinal).Split(' ');
            await turns.WaitAsync(TestContext.Current.CancellationToken);
            try
            {
                var found = (await NodeTestRun.RunAsync(_home, arguments)).Verdict;
                return Shape(found).StartsWith(Shape(expected), StringComparison.Ordinal) ? null : $"{Path.GetFileName(page)}, {folder}: {found}";
            }
            finally
            {
                turns.Release();
            }
        }
    }

    /// <summary>Each node has one client. A client that writes often must not starve the others.</summary>
    [Fact]
    public async Task Should_answer_at_every_node_of_the_solved_register()
    {
        var found = await NodeTestRun.RunAsync(
            _home, "-w", "lin-kv", "--bin", Path.Combine(Root, "artifacts/bin/Solved/release/Solved"), "--node-count", "5", "--rate", "100", "--time-limit", "6",
            "--nemesis", "partition", "--", "register");
        Assert.Equal("held", found.Verdict);
    }

    [Fact]
    public async Task Should_build_a_node_that_is_given_as_its_source()
    {
        var file = Path.Combine(_home, "node.cs");
        await File.WriteAllTextAsync(
            file,
            """
            using System.Text.Json.Nodes;
            while (Console.ReadLine() is { } line)
            {
                var asked = JsonNode.Parse(line)!;
                var body = asked["body"]!.DeepClone();
                (body["type"], body["in_reply_to"]) = ($"{body["type"]}_ok", body["msg_id"]!.DeepClone());
                Console.WriteLine(new JsonObject { ["src"] = asked["dest"]!.DeepClone(), ["dest"] = asked["src"]!.DeepClone(), ["body"] = body }.ToJsonString());
            }
            """,
            TestContext.Current.CancellationToken);
        Assert.Equal("held", (await NodeTestRun.RunAsync(_home, "-w", "echo", "--bin", file, "--node-count", "1", "--time-limit", "1", "--rate", "50")).Verdict);

        await File.AppendAllTextAsync(file, "oops", TestContext.Current.CancellationToken);
        Assert.Equal(2, (await NodeTestRun.RunAsync(_home, "-w", "echo", "--bin", file)).ExitCode);
    }

    /// <summary>
    /// Masks the parts that vary between runs: numbers, transaction steps, the first impossible operation on a key, and a CRDT's
    /// possible values.
    /// </summary>
    private static string Shape(string text) => Number().Replace(Varying().Split(text)[0], "N");

    [GeneratedRegex(@" \((append|read)|(?<= on key ""\d+""): | hold |; they make|(?<=no later read) ", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Varying();

    [GeneratedRegex(@"-?\d+(\.\d+)?", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Number();
}
