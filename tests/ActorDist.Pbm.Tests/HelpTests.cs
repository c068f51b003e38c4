using ActorDist.Management.Commands;
using ActorDist.Pbm.CommandLine;
using Xunit;

namespace ActorDist.Pbm.Tests;

public sealed class HelpTests
{
    [Fact]
    public async Task Help_needs_no_node_and_lists_every_palette_and_valid_commands_on_one_screen()
    {
        using var output = new StringWriter { NewLine = "\n" };
        Assert.Equal(0, await PbmApp.RunAsync(["help"], output, TextWriter.Null, TestContext.Current.CancellationToken));

        var lines = output.ToString().Split('\n');
        Assert.True(lines.Length <= 24 && lines.All(line => line.Length <= 80), output.ToString());
        Assert.Equivalent(
            OfferedPalettes.Node.Select(palette => palette.ModuleName),
            Section("Palettes").SelectMany(row => row[1].Split(", ")), strict: true);
        Assert.NotEmpty(Section("Common"));
        foreach (var command in Section("Common").Select(row => row[0]).Where(command => command is not "top"))
            Assert.True(new CommandParser(OfferedPalettes.Node).TryParse(command.Split(' '), out _, out _, out var error), error);

        IEnumerable<string[]> Section(string title) => lines.SkipWhile(line => !line.StartsWith(title, StringComparison.Ordinal)).Skip(1)
            .TakeWhile(line => line.Length > 0)
            .Select(line => line.Split("  ", StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries));
    }

    [Fact]
    public void Help_omits_the_upper_case_copy_of_a_switch()
    {
        var autoscale = OfferedPalettes.Client.Single(palette => palette.Name is "autoscale");
        Assert.Contains("-g, --group", HelpText.Of(autoscale, autoscale.Find(["submit"])!), StringComparison.Ordinal);
    }
}
