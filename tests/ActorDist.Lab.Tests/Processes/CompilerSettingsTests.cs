using System.Text.RegularExpressions;
using ActorDist.Corpora;
using ActorDist.Lab.Launcher;
using Xunit;

namespace ActorDist.Lab.Tests.Processes;

public sealed class CompilerSettingsTests
{
    [Theory]
    [InlineData("demo", "demo.sh")]
    [InlineData("cluster", "cluster.sh")]
    [InlineData("soak", "lab.sh")]
    [InlineData("bench-curves", "short-lived.env")]
    [InlineData("bench-scaling --first-load pbm", "local-cluster.env")]
    public void An_installed_command_has_the_JIT_settings_that_its_script_exports(string command, string script)
    {
        var text = Read(script) + string.Concat(Find(Read(script), @"[\w-]+\.env").Select(Read));
        var exported = Find(text, @"DOTNET_\w+:-\w+").ToHashSet(StringComparer.Ordinal);
        var installed = CompilerSettings.Of(command.Split(' '));

        Assert.NotEmpty(exported);
        Assert.Equal(exported, installed.Select(each => $"{each.Name}:-{each.Value}").ToHashSet(StringComparer.Ordinal));
    }

    private static string Read(string script) => File.ReadAllText(Path.Combine(CorpusFolder.RepositoryRoot(), "scripts", script));

    private static IEnumerable<string> Find(string text, string pattern) =>
        Regex.Matches(text, pattern, RegexOptions.None, TimeSpan.FromSeconds(10)).Select(match => match.Value);
}
