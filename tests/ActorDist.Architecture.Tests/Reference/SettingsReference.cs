namespace ActorDist.Architecture.Tests.Reference;

/// <summary>Turns actordist.conf into one table per section. It reads lines, because the HOCON parser drops comments.</summary>
internal static class SettingsReference
{
    public static IEnumerable<string> Of(IEnumerable<string> lines)
    {
        yield return "# Settings";
        yield return "These are the defaults from [actordist.conf](../../hocon/actordist.conf). "
            + "[Profiles and your own settings](../operate/run-and-monitor.md#settings) override them.";
        foreach (var section in Read(lines).GroupBy(entry => entry.Section, StringComparer.Ordinal))
        {
            yield return $"## {section.Key}";
            yield return section.First().Comment;
            yield return Markdown.Table(
                ["Setting", "Default", "Description"],
                section.Skip(1).Select(entry => new[] { Markdown.Code(entry.Name), Markdown.Code(entry.Value), entry.Comment }));
        }
    }

    /// <summary>The first entry of a section is the section itself.</summary>
    private static IEnumerable<(string Section, string Name, string Value, string Comment)> Read(IEnumerable<string> lines)
    {
        List<string> path = [], comment = [];
        foreach (var line in lines.Select(line => line.Trim()))
        {
            if (line.StartsWith('#'))
            {
                comment.Add(line[1..].Trim());
                continue;
            }

            if (line is "}")
            {
                path.RemoveAt(path.Count - 1);
            }
            else if (line.EndsWith('{'))
            {
                path.Add(line[..^1].Trim());
                yield return (string.Join('.', path), "", "", string.Join(' ', comment));
            }
            else if (line.Split(" = ", 2) is [var name, var value] && !name.Contains('{', StringComparison.Ordinal))
            {
                yield return (string.Join('.', path), name, value, string.Join(' ', comment));
            }
            else if (line.Length > 0)
            {
                throw new FormatException($"Write one 'name = value' per line in actordist.conf, not: {line}");
            }

            comment.Clear();
        }
    }
}
