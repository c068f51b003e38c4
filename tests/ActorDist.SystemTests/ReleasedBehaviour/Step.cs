using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace ActorDist.SystemTests.ReleasedBehaviour;

/// <summary>
/// One line of a script, with the answers that are indented below it. README.md in this folder describes the syntax.
/// </summary>
/// <param name="line">The command and its options.</param>
/// <param name="name">The line as the script has it, followed by <c>#2</c> for its second occurrence, and so on.</param>
internal sealed class Step(string line, string name)
{
    public const string Json = "json";
    public const string Rows = "rows";
    private const string Indent = "  ";
    private static readonly JsonSerializerOptions Readable = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    private readonly string[] _parts = line.Split(" | ");

    public string Line => line;

    public string Name => name;

    public string Command => _parts[0];

    /// <summary>The headers of an HTTP request, or the options of a pbm command.</summary>
    public IEnumerable<string> Options => _parts.Skip(1);

    /// <summary>The recorded answer in each output format.</summary>
    public IDictionary<string, JsonNode> Answers { get; } = new SortedDictionary<string, JsonNode>(StringComparer.Ordinal);

    public bool NumbersVary => Options.Contains("numbers vary", StringComparer.Ordinal);

    public bool IsShapeOnly => Options.Contains("shape", StringComparer.Ordinal);

    public bool MayGrow => IsShapeOnly || Options.Contains("may grow", StringComparer.Ordinal);

    public static IReadOnlyList<Step> Read(string script)
    {
        List<Step> steps = [];
        foreach (var text in File.ReadLines(script))
        {
            if (text.StartsWith(Indent, StringComparison.Ordinal) && text.TrimStart().Split(' ', 2) is [var format, var answer])
            {
                steps[^1].Answers[format] = JsonNode.Parse(answer)!;
                continue;
            }

            var earlier = steps.Count(step => string.Equals(step.Line, text, StringComparison.Ordinal));
            steps.Add(new Step(text, earlier == 0 ? text : $"{text} #{earlier + 1}"));
        }

        return steps;
    }

    public static void Write(string script, IEnumerable<Step> steps) => File.WriteAllLines(
        script, steps.SelectMany(step => step.Answers.Select(answer => $"{Indent}{answer.Key} {Show(answer.Value)}").Prepend(step.Line)));

    public static string Show(JsonNode answer) => answer.ToJsonString(Readable);

    /// <summary>The text after an option's name, or null if the step lacks that option.</summary>
    public string? Option(string name) =>
        Options.FirstOrDefault(option => option.StartsWith($"{name} ", StringComparison.Ordinal))?[(name.Length + 1)..];
}
