using ActorDist.Testing.Release;
using Xunit;

namespace ActorDist.Architecture.Tests.Compatibility;

public sealed class IntendedChangesSpec
{
    [Fact]
    public void An_unreleased_entry_accepts_the_lines_of_its_file()
    {
        var changes = SettingChanges("## Unreleased\n\n### `pbm` needs a key\n\n## 0.1.1\n");

        Assert.Equal("actordist.x: removed", Assert.Single(changes));
    }

    [Theory]
    [InlineData("## Unreleased\n\n### Something else\n")]
    [InlineData("## Unreleased\n\n## 0.1.1\n\n### `pbm` needs a key\n")]
    public void A_file_without_an_unreleased_entry_is_rejected(string changelog)
    {
        var error = Assert.Throws<InvalidDataException>(() => SettingChanges(changelog));

        Assert.Contains("pbm-needs-a-key.txt", error.Message, StringComparison.Ordinal);
    }

    /// <summary>No other test would read a line with a mistyped name.</summary>
    [Fact]
    public void Every_intended_change_names_a_recording()
    {
        var scripts = Path.Combine(SourceFile.Root, "../tests/ActorDist.SystemTests/ReleasedBehaviour");
        var recordings = Directory.GetFiles(CompatibilitySpec.Released).Concat(Directory.GetFiles(scripts, "*.txt"))
            .Select(Path.GetFileName);

        Assert.All(IntendedChanges.OfCheckout.Lines(), line => Assert.Contains(line.Split(": ")[0], recordings, StringComparer.Ordinal));
    }

    private static IReadOnlyList<string> SettingChanges(string changelog)
    {
        using var root = new TemporaryDirectory();
        Directory.CreateDirectory(root[IntendedChanges.Folder]);
        File.WriteAllText(root["CHANGELOG.md"], changelog);
        string[] lines = ["settings.txt: actordist.x: removed", "routes.txt: GET /: removed"];
        File.WriteAllLines(root[$"{IntendedChanges.Folder}/pbm-needs-a-key.txt"], lines);
        return new IntendedChanges(root.Path).Of("settings.txt");
    }
}
