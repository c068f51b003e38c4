using ActorDist.Corpora;
using Xunit;

namespace ActorDist.SystemTests.ForeignNodes;

/// <summary>Maelstrom's own demo nodes (K. Kingsbury, Eclipse Public License), run as they are, get the verdicts that its documentation gives them.</summary>
[FullTier]
public sealed class DemoNodesSpec : IDisposable
{
    private readonly string _home = Directory.CreateTempSubdirectory("actordist-demo-nodes-").FullName;

    public void Dispose() => Directory.Delete(_home, recursive: true);

    [Fact]
    public async Task Should_give_the_python_nodes_their_documented_verdicts()
    {
        var demos = Find("python", "python3");
        var found = await Task.WhenAll(
            TestAsync("-w echo --node-count 2 --time-limit 2 --rate 50", Path.Combine(demos, "echo.py")),
            TestAsync("-w broadcast --node-count 3 --time-limit 3 --rate 50 --nemesis isolate --nemesis-interval 0.5 --recovery 5", Path.Combine(demos, "broadcast.py")));

        Assert.Equal(["held", "held"], found);
    }

    [Fact]
    public async Task Should_give_the_ruby_nodes_their_documented_verdicts()
    {
        var demos = Find("ruby", "ruby");
        var found = await Task.WhenAll(
            TestAsync("-w lin-kv --node-count 3 --time-limit 10 --rate 30 --nemesis isolate --nemesis-interval 3", "ruby", Path.Combine(demos, "raft.rb")),
            TestAsync("-w txn-list-append --node-count 2 --time-limit 5 --rate 30", "ruby", Path.Combine(demos, "datomic_list_append.rb")),
            TestAsync("-w broadcast --node-count 3 --time-limit 6 --rate 30 --nemesis isolate --nemesis-interval 2", "ruby", Path.Combine(demos, "broadcast.rb")));

        Assert.Equal(["held", "held"], found[..2]);
        // This broadcast node never resends, so it loses the messages that a partition drops.
        Assert.StartsWith("violated", found[2], StringComparison.Ordinal);
    }

    private static string Find(string language, string interpreter)
    {
        var demos = CorpusFolder.Find("maelstrom", "demo", language);
        Assert.SkipUnless(IsInstalled(interpreter), $"{interpreter} is missing.");
        return demos;
    }

    private async Task<string> TestAsync(string options, string program, params string[] arguments) =>
        (await NodeTestRun.RunAsync(_home, [.. options.Split(' '), "--bin", program, "--", .. arguments])).Verdict;

    private static bool IsInstalled(string program) =>
        Array.Exists((Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator), folder => File.Exists(Path.Combine(folder, program)));
}
