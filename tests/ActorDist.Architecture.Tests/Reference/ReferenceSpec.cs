using ActorDist.Node;
using ActorDist.Tools;
using Xunit;

namespace ActorDist.Architecture.Tests.Reference;

/// <summary>Generates docs/reference from the definitions of the commands and settings.</summary>
public sealed class ReferenceSpec
{
    private const string Update = "ACTORDIST_UPDATE_REFERENCE";
    private const string Regenerate = $"{Update}=1 ./scripts/test.sh Architecture --filter ReferenceSpec";
    private static readonly string Root = Path.GetFullPath(Path.Combine(AppContext.BaseDirectory, "../../../.."));

    [Fact]
    public void Should_list_the_current_pbm_commands() => AssertCurrent("pbm.md", CommandReference.OfPalettes());

    [Fact]
    public void Should_list_the_current_lab_commands()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "On Windows, the help names the PowerShell wrappers instead of the scripts.");
        AssertCurrent("lab.md", CommandReference.Of("lab", AllCommands.Create()));
    }

    [Fact]
    public void Should_list_the_current_node_options() =>
        AssertCurrent("actordist.md", CommandReference.Of("actordist", NodeCommand.Create((_, _) => Task.FromResult(0))));

    [Fact]
    public void Should_list_the_current_settings() =>
        AssertCurrent("settings.md", SettingsReference.Of(File.ReadAllLines(Path.Combine(Root, "hocon/actordist.conf"))));

    private static void AssertCurrent(string name, IEnumerable<string> blocks)
    {
        var path = Path.Combine(Root, "docs/reference", name);
        var expected = $"<!-- Generated. To update: {Regenerate} -->\n\n{string.Join("\n\n", blocks.Where(block => block.Length > 0))}\n";
        if (Environment.GetEnvironmentVariable(Update) is "1")
            File.WriteAllText(path, expected);
        Assert.True(
            string.Equals(expected, File.ReadAllText(path).ReplaceLineEndings("\n"), StringComparison.Ordinal),
            $"docs/reference/{name} is out of date. Run: {Regenerate}");
    }
}
