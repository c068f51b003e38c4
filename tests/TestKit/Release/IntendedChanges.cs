namespace ActorDist.Testing.Release;

/// <summary>
/// The differences from the last release that are made on purpose. Each file in tests/intended-changes is named after an entry of the
/// changelog. Each of its lines names a recording and a difference, as in <c>settings.txt: actordist.x: removed</c>.
/// </summary>
internal sealed class IntendedChanges(string root)
{
    public const string Folder = "tests/intended-changes";

    public const string Advice =
        "Undo each change that users do not gain from. For an intended one, add an entry such as '### Keys are required' under "
        + "'## Unreleased' in CHANGELOG.md, with the upgrade step. Then copy its lines into a file named after that heading, such as "
        + $"{Folder}/keys-are-required.txt.";

    public static IntendedChanges OfCheckout { get; } = new(Path.GetFullPath("../../../..", AppContext.BaseDirectory));

    /// <summary>The lines of all files. Throws if a file has no entry in the changelog.</summary>
    public IReadOnlyList<string> Lines()
    {
        var files = Directory.GetFiles(Path.Combine(root, Folder), "*.txt");
        var expected = UnreleasedHeadings().Select(FileNameOf).ToList();
        if (files.Select(Path.GetFileName).Except(expected, StringComparer.Ordinal).FirstOrDefault() is { } orphan)
        {
            throw new InvalidDataException(
                $"{Folder}/{orphan} matches no '### ' heading under '## Unreleased' in CHANGELOG.md. "
                + $"Add the entry, or rename the file to one of: {string.Join(", ", expected)}");
        }

        var lines = files.Order(StringComparer.Ordinal).SelectMany(File.ReadLines).Select(line => line.Trim());
        return [.. lines.Where(line => line is not "")];
    }

    /// <summary>The differences from one recording, without its name.</summary>
    public IReadOnlyList<string> Of(string recording)
    {
        var prefix = $"{recording}: ";
        return [.. Lines().Where(line => line.StartsWith(prefix, StringComparison.Ordinal)).Select(line => line[prefix.Length..])];
    }

    private static string FileNameOf(string heading)
    {
        var letters = heading.ToLowerInvariant().Select(letter => char.IsAsciiLetterOrDigit(letter) ? letter : ' ');
        return $"{string.Join('-', string.Concat(letters).Split(' ', StringSplitOptions.RemoveEmptyEntries))}.txt";
    }

    private IEnumerable<string> UnreleasedHeadings() => File.ReadLines(Path.Combine(root, "CHANGELOG.md"))
        .SkipWhile(line => line is not "## Unreleased")
        .Skip(1)
        .TakeWhile(line => !line.StartsWith("## ", StringComparison.Ordinal))
        .Where(line => line.StartsWith("### ", StringComparison.Ordinal));
}
