using Xunit;

namespace ActorDist.SystemTests.ForeignNodes;

/// <summary>A copy of <c>examples/plain-akka</c> that a test edits and runs as a student would.</summary>
internal sealed class StudentCopy : IDisposable
{
    private const string Example = "examples/plain-akka";

    private static readonly string[] BuildFiles =
        ["global.json", "Directory.Packages.props", "examples/Directory.Build.props", "examples/Directory.Build.targets"];

    private readonly TemporaryDirectory _root = new();

    public StudentCopy()
    {
        Assert.SkipUnless(ActorDist.Testbed.SimulatedCluster.IsSupported, "The simulator requires .NET 10 on Linux x64 or Arm64.");
        var sources = Directory.GetFiles(Path.Combine(Script.Root, Example), "*", SearchOption.AllDirectories);
        foreach (var file in sources.Select(source => Path.GetRelativePath(Script.Root, source)).Concat(BuildFiles))
        {
            Directory.CreateDirectory(Path.GetDirectoryName(_root[file])!);
            File.Copy(Path.Combine(Script.Root, file), _root[file]);
        }
    }

    public void Edit(string file, string from, string to)
    {
        var path = _root[$"{Example}/{file}"];
        var text = File.ReadAllText(path);
        Assert.Contains(from, text, StringComparison.Ordinal);
        File.WriteAllText(path, text.Replace(from, to, StringComparison.Ordinal));
    }

    public Task<NodeTestRun> RunAsync(string workload, string folder) =>
        NodeTestRun.RunAsync(_root.Path, "-w", workload, "--bin", _root[$"{Example}/{folder}"]);

    public void Dispose() => _root.Dispose();
}
