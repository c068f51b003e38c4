using System.Diagnostics;
using System.Net;
using System.Net.NetworkInformation;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests;

/// <summary>
/// The commands of the README and of every page under docs/, run from top to bottom as a newcomer would. The pages share one cluster: each that
/// needs it begins with <c>up</c>, which says so where it runs already.
/// </summary>
[FullTier]
public sealed class DocumentationSpec : IAsyncLifetime
{
    private static readonly string Root = Path.GetFullPath(Path.Combine(AppContext.BaseDirectory, "../../../.."));
    private readonly string _home = Directory.CreateTempSubdirectory("actordist-docs-").FullName;

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        await new ClusterControl(new ClusterHome(_home)).KillAllAsync();
        Directory.Delete(_home, recursive: true);
    }

    [Fact]
    public async Task Should_do_what_it_says()
    {
        // The pages' cluster has the ports that they name; those of a cluster that somebody runs here are theirs.
        var taken = IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpListeners()
            .Where(listener => IPAddress.IsLoopback(listener.Address) && listener.Port is (>= 4053 and <= 4058) or (>= 8081 and <= 8086)
                or (>= 9081 and <= 9086) or (>= 9110 and <= 9115) or CloudSpec.DefaultPort)
            .ToArray();
        Assert.SkipWhen(taken.Length > 0, $"Somebody listens at {string.Join(", ", taken.AsEnumerable())}: is a cluster up?");

        var experiments = new HashSet<string>(StringComparer.Ordinal);
        foreach (var page in Pages())
        {
            foreach (var command in Commands(await File.ReadAllLinesAsync(page, TestContext.Current.CancellationToken)))
            {
                // An experiment has a cluster of its own and leaves nothing that the next command needs: once is enough.
                if (command.StartsWith("./scripts/lab.sh ", StringComparison.Ordinal) && !experiments.Add(command))
                    continue;
                var began = Stopwatch.GetTimestamp();
                var result = await Script.RunAsync("/bin/bash", _home, "-c", $"cd '{Root}' && {command}");
                var place = Path.GetRelativePath(Root, page);
                TestContext.Current.TestOutputHelper?.WriteLine($"{Stopwatch.GetElapsedTime(began).TotalSeconds,6:0.0} s  {place}: {command}");
                Assert.True(result.ExitCode == 0, $"{place}: {command}: {result}");
            }
        }
    }

    /// <summary>
    /// The README first, and last the page that takes the cluster apart. The page about several machines is run on such, by
    /// <see cref="Machines.ThreeMachinesSpec"/>.
    /// </summary>
    private static IReadOnlyList<string> Pages()
    {
        var operate = Path.Combine(Root, "docs", "operate.md");
        var others = Directory.GetFiles(Path.Combine(Root, "docs"), "*.md")
            .Where(page => !string.Equals(page, operate, StringComparison.Ordinal) && Path.GetFileName(page) is not "production.md");
        return [Path.Combine(Root, "README.md"), Path.Combine(Root, "CONTRIBUTING.md"), .. others.Order(StringComparer.Ordinal), operate];
    }

    /// <summary>The lines of the sh blocks, but for the runs of all tests, of which this is one, and the script that <see cref="DemoScriptSpec"/> runs.</summary>
    private static IEnumerable<string> Commands(IEnumerable<string> lines)
    {
        var inside = false;
        foreach (var line in lines)
        {
            if (line.StartsWith("```", StringComparison.Ordinal))
            {
                inside = string.Equals(line, "```sh", StringComparison.Ordinal);
            }
            else if (inside && !string.Equals(line, "./scripts/test.sh", StringComparison.Ordinal)
                && !line.Contains("/demo.sh", StringComparison.Ordinal))
            {
                yield return line;
            }
        }
    }
}
