using System.Text.Json.Nodes;
using Xunit;

namespace ActorDist.SystemTests.AppTests;

/// <summary>A copy of an example outside the checkout, which a test edits and passes to <c>lab test</c> as a user would.</summary>
internal sealed class ExampleCopy : IDisposable
{
    private static readonly string[] BuildFiles =
        ["global.json", "Directory.Packages.props", "examples/Directory.Build.props", "examples/Directory.Build.targets"];

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(20);

    private readonly TemporaryDirectory _root = new();
    private readonly string _example;

    public ExampleCopy(string example)
    {
        Assert.SkipUnless(ActorDist.Testbed.SimulatedCluster.IsSupported, "The simulator requires .NET 10 on Linux x64 or Arm64.");
        _example = $"examples/{example}";
        var sources = Directory.GetFiles(Path.Combine(Script.Root, _example), "*", SearchOption.AllDirectories);
        foreach (var file in sources.Select(source => Path.GetRelativePath(Script.Root, source)).Concat(BuildFiles))
        {
            Directory.CreateDirectory(Path.GetDirectoryName(_root[file])!);
            File.Copy(Path.Combine(Script.Root, file), _root[file]);
        }
    }

    public string Root => _root.Path;

    /// <summary>A file or folder of the example.</summary>
    public string this[string path] => _root[$"{_example}/{path}"];

    public void Edit(string file, string from, string to)
    {
        var text = File.ReadAllText(this[file]);
        Assert.Contains(from, text, StringComparison.Ordinal);
        File.WriteAllText(this[file], text.Replace(from, to, StringComparison.Ordinal));
    }

    /// <summary>Simulates a project, and does not minimize a violation.</summary>
    public Task<LabTestRun> SimulateAsync(string project, params string[] options) =>
        TestAsync(project, ["--simulate", "--minimize-seconds", "0", .. options]);

    public async Task<LabTestRun> TestAsync(string project, params string[] options)
    {
        string[] arguments = ["test", "--app", this[project], "--json", "--report", _root[Path.GetRandomFileName()], .. options];

        // A compiler server would outlive the test.
        var environment = new Dictionary<string, string?>(StringComparer.Ordinal) { ["UseSharedCompilation"] = "false" };
        using var script = Script.Start("scripts/lab.sh", Directory.CreateDirectory(_root["home"]).FullName, environment, arguments);
        var result = await script.EndAsync(Timeout);
        TestContext.Current.TestOutputHelper?.WriteLine($"{result.Error}{result.Output}");
        return new LabTestRun(result.ExitCode, JsonNode.Parse(result.Output.Length > 0 ? result.Output : "{}")!, result.Error);
    }

    public void Dispose() => _root.Dispose();
}

/// <summary>The exit code, the JSON and the standard error of <c>lab test</c>.</summary>
internal sealed record LabTestRun(int ExitCode, JsonNode Result, string Error)
{
    /// <summary>The last line that it prints without <c>--json</c>.</summary>
    public string Verdict => $"{Result["verdict"]}: {Result["reason"]}";

    public string Story => string.Join('\n', Result["story"]!.AsArray().Select(step => step!["text"]));

    /// <summary>The rows of the report's diagram, in the order in which they were sent.</summary>
    public IReadOnlyList<JsonNode> Messages => [.. Result["messages"]!.AsArray().OfType<JsonNode>()];

    public string Details => string.Join('\n', Result["details"]!.AsArray());

    public void AssertHeld()
    {
        Assert.StartsWith("held: ", Verdict, StringComparison.Ordinal);
        Assert.Equal(0, ExitCode);
    }

    public void AssertViolated(string pattern)
    {
        Assert.Matches($"^violated: .*{pattern}", Verdict);
        Assert.Equal(1, ExitCode);
    }
}
