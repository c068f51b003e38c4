using Xunit;

namespace ActorDist.Core.Tests;

/// <summary>A folder of scenarios. In each file, the indented lines below a command are its expected output.</summary>
internal sealed class ScenarioFiles(string name)
{
    private const string Indent = "    ";

    private readonly string _folder = Path.GetFullPath($"../../../../tests/{name}", AppContext.BaseDirectory);

    public TheoryData<string> Names => [.. new DirectoryInfo(_folder).GetFiles("*.txt").Select(file => file.Name)];

    /// <summary>Returns the comments and commands, with each command's output below it.</summary>
    public static List<string> Transcript(string[] lines, Func<string, IReadOnlyList<string>> run)
    {
        List<string> transcript = [];
        foreach (var (index, line) in lines.Index().Where(each => !each.Item.StartsWith(Indent, StringComparison.Ordinal)))
        {
            transcript.Add(line);
            if (line.TrimStart().StartsWith('#'))
                continue;
            try
            {
                transcript.AddRange(run(line).Select(output => Indent + output));
            }
            catch (FormatException invalid)
            {
                throw new FormatException($"Line {index + 1}, '{line}': {invalid.Message}", invalid);
            }
        }

        return transcript;
    }

    /// <summary>Compares a file with its transcript, or first rewrites it if <c>ACTORDIST_UPDATE_SCENARIOS</c> is 1.</summary>
    public void AssertMatches(string file, Func<string[], List<string>> transcriptOf)
    {
        var path = Path.Combine(_folder, file);
        var transcript = transcriptOf(File.ReadAllLines(path));

        if (Environment.GetEnvironmentVariable("ACTORDIST_UPDATE_SCENARIOS") is "1")
            File.WriteAllText(path, string.Join('\n', transcript) + '\n');
        Assert.Equal(File.ReadAllLines(path), transcript, StringComparer.Ordinal);
    }
}
