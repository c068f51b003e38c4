using System.Diagnostics;
using System.Text.RegularExpressions;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.Documentation;

/// <summary>Follows the guide in an empty folder: saves its C# files, runs its commands on free ports and compares their output.</summary>
/// <param name="home">A folder for the projects, and for an empty package cache and template store.</param>
/// <param name="feed">The folder with the packages.</param>
internal sealed partial class PackageGuide(string home, string feed) : IDisposable
{
    public const string Page = "docs/use/add-a-dashboard-and-a-lease.md";

    private readonly string _folder = Directory.CreateDirectory(Path.Combine(home, "shop")).FullName;
    private readonly List<Script> _nodes = [];

    public async Task FollowAsync()
    {
        var page = await File.ReadAllTextAsync(Path.Combine(Script.Root, Page), TestContext.Current.CancellationToken);
        var ports = Port().Matches(page).Select(port => port.Value).Distinct(StringComparer.Ordinal)
            .ToDictionary(port => port, _ => $"{FreePorts.Next()}", StringComparer.Ordinal);
        foreach (Match block in Block().Matches(Port().Replace(page, port => ports[port.Value])))
        {
            if (block.Groups["file"] is { Success: true } file)
            {
                await File.WriteAllTextAsync(
                    Path.Combine(_folder, file.Value), block.Groups["body"].Value, TestContext.Current.CancellationToken);
            }

            foreach (var example in Example.Parse(block.Value))
            {
                if (example.Comment is "in its own terminal")
                    _nodes.Add(Start($"exec {example.Command}"));
                else
                    await CheckAsync(example);
            }
        }

        Assert.NotEmpty(_nodes);
        foreach (var node in _nodes)
            node.Identity.Send(Signal.Kill);
        await Task.WhenAll(_nodes.Select(node => node.EndAsync()));
    }

    public void Dispose() => _nodes.ForEach(node => node.Dispose());

    private async Task CheckAsync(Example example)
    {
        var (began, report) = (Stopwatch.GetTimestamp(), "");
        await Eventually.HoldsAsync(MatchesAsync, () => report, example.IsEventual ? Eventually.Patience * 2 : TimeSpan.Zero);
        TestContext.Current.TestOutputHelper?.WriteLine($"{Stopwatch.GetElapsedTime(began).TotalSeconds,6:0.0} s  {example.Command}");

        async Task<bool> MatchesAsync()
        {
            if (_nodes.Find(node => node.HasEnded) is { } ended)
                Assert.Fail($"A node exited: {await ended.EndAsync()}");
            var isTemplateCommand = example.Command.StartsWith("dotnet new ", StringComparison.Ordinal);
            using var script = Start(example.Command + (isTemplateCommand ? " --debug:custom-hive \"$TMPDIR/templates\"" : ""));
            var result = await script.EndAsync(TimeSpan.FromMinutes(10));
            report = $"$ {example.Command}\nThe page shows:\n{string.Join('\n', example.Shown ?? [])}\nGot {result}";
            return example.Accepts(result.ExitCode, result.Output);
        }
    }

    private Script Start(string command) => Script.Start(
        "/bin/bash",
        home,
        new Dictionary<string, string?>(StringComparer.Ordinal)
        {
            ["FEED"] = feed,
            ["NUGET_PACKAGES"] = Path.Combine(home, "cache"),
            ["XDG_DATA_HOME"] = Directory.CreateDirectory(Path.Combine(home, "data")).FullName,
            ["NuGetAudit"] = "false",
            ["MSBUILDDISABLENODEREUSE"] = "1",
            ["DOTNET_CLI_TELEMETRY_OPTOUT"] = "1",
        },
        "-ec",
        $"exec 2>&1; cd \"$0\"; {command}",
        _folder);

    [GeneratedRegex(@"^```\w+\n(?:// (?<file>\S+\.cs)\n)?(?<body>.*?)^```", RegexOptions.Multiline | RegexOptions.Singleline, 60_000)]
    private static partial Regex Block();

    [GeneratedRegex(@"(?<=127\.0\.0\.1:|--port |--pbm )\d+", RegexOptions.None, 60_000)]
    private static partial Regex Port();
}
