using System.Globalization;
using System.Text;
using ActorDist.Harness.Runs;
using ActorDist.Verification.Judgements;

namespace ActorDist.Harness.Reports;

/// <summary>
/// The consistency models of single objects, the stronger above the weaker (Bailis et al., "Highly available transactions", VLDB 2014; the
/// map of jepsen.io/consistency), coloured by what one history showed.
/// </summary>
internal static class ConsistencyMap
{
    private const string Pram = "pram";
    private const int Width = 760;
    private const int Height = 330;
    private const int BoxWidth = 160;
    private const int BoxHeight = 34;

    private static readonly Dictionary<string, string[]> Weaker = new(StringComparer.Ordinal)
    {
        [StoreChecking.Linearizable] = ["sequential"],
        ["sequential"] = ["causal"],
        ["causal"] = ["writes-follow-reads", Pram],
        [Pram] = ["monotonic-reads", "monotonic-writes", "read-your-writes"],
        ["writes-follow-reads"] = [],
        ["monotonic-reads"] = [],
        ["monotonic-writes"] = [],
        ["read-your-writes"] = [],
    };

    private static readonly Dictionary<string, (int X, int Y)> Places = new(StringComparer.Ordinal)
    {
        [StoreChecking.Linearizable] = (300, 10),
        ["sequential"] = (300, 80),
        ["causal"] = (300, 150),
        ["writes-follow-reads"] = (10, 285),
        [Pram] = (400, 220),
        ["monotonic-reads"] = (200, 285),
        ["monotonic-writes"] = (390, 285),
        ["read-your-writes"] = (580, 285),
    };

    private static readonly Dictionary<string, string> Promises = new(StringComparer.Ordinal)
    {
        [StoreChecking.Linearizable] = "Every operation seems to happen at one instant between its call and its answer, as if there were one copy.",
        ["sequential"] = "All clients see the operations in one order that keeps each client's own, but it may lag behind real time.",
        ["causal"] = "No client sees an effect without its cause.",
        ["writes-follow-reads"] = "A client that sees a write also sees the writes that its author had read.",
        [Pram] = "All clients see the writes of one client in the order in which it made them.",
        ["monotonic-reads"] = "A client never reads something older than it has read before.",
        ["monotonic-writes"] = "A client's later write is never visible without its earlier ones.",
        ["read-your-writes"] = "A client sees its own writes.",
        ["fresh-reads"] = "No read returns a value that was replaced before it began.",
    };

    /// <summary>Explains a model in one sentence. Empty for an unknown model.</summary>
    public static string PromiseOf(string model) => Promises.GetValueOrDefault(model, "");

    /// <summary>
    /// Returns each model's verdict. An undecided model is held if a stronger one held, and violated if a weaker one was violated.
    /// Contradictory checkers yield unknown.
    /// </summary>
    public static IReadOnlyDictionary<string, ModelCell> Cells(IReadOnlyDictionary<string, Judgement> verdicts)
    {
        var cells = new Dictionary<string, ModelCell>(StringComparer.Ordinal);
        foreach (var model in Weaker.Keys)
        {
            var own = verdicts.GetValueOrDefault(model);
            var stronger = Weaker.Keys.FirstOrDefault(each => IsWeaker(model, each) && verdicts.GetValueOrDefault(each)?.Verdict == Verdict.Held);
            var weaker = Weaker.Keys.FirstOrDefault(each => IsWeaker(each, model) && verdicts.GetValueOrDefault(each)?.Verdict == Verdict.Violated);
            var ownWord = own?.Verdict ?? Verdict.Unknown;
            cells.Add(model, (stronger, weaker, ownWord) switch
            {
                ({ } held, _, Verdict.Violated) => Disagreement(model, held, "violated", "held"),
                (_, { } violated, Verdict.Held) => Disagreement(model, violated, "held", "violated"),
                ({ } held, { } violated, _) => Disagreement(violated, held, "violated", "held"),
                (_, _, not Verdict.Unknown) => new ModelCell(ownWord, own!.Sentence, IsImplied: false),
                ({ } held, _, _) => new ModelCell(Verdict.Held, $"{held} held, which is stronger.", IsImplied: true),
                (_, { } violated, _) => new ModelCell(Verdict.Violated, $"{violated} was violated, which is weaker.", IsImplied: true),
                _ => new ModelCell(Verdict.Unknown, own?.Sentence ?? "It was not checked, and no other verdict implies it.", IsImplied: false),
            });
        }

        return cells;
    }

    /// <summary>The map as a drawing.</summary>
    public static string Draw(CheckedHistory history)
    {
        var svg = new StringBuilder(Svg.Open(Width, Height));
        foreach (var (model, weaker) in Weaker)
        {
            foreach (var each in weaker)
            {
                svg.Append(CultureInfo.InvariantCulture, $"""
                    <line x1="{Places[model].X + (BoxWidth / 2)}" y1="{Places[model].Y + BoxHeight}" x2="{Places[each].X + (BoxWidth / 2)}" y2="{Places[each].Y}" stroke="#888"/>

                    """);
            }
        }

        foreach (var (model, cell) in Cells(history.Verdicts))
        {
            var (x, y) = Places[model];
            var word = cell.Verdict.ToString().ToLowerInvariant() + (cell.IsImplied ? ", implied" : "");
            var colour = Svg.Colour(cell.Verdict);
            var (fill, ink) = cell.IsImplied ? ("#fff", colour) : (colour, "#fff");
            svg.Append(CultureInfo.InvariantCulture, $"""
                <a href="#{history.Store}-{model}"><g><title>{Svg.Text($"{model}: {word}. {cell.Why}")}</title>
                <rect x="{x}" y="{y}" width="{BoxWidth}" height="{BoxHeight}" rx="5" fill="{fill}" stroke="{colour}"/>
                <text x="{x + (BoxWidth / 2)}" y="{y + 15}" text-anchor="middle" fill="{ink}" font-weight="bold">{model}</text>
                <text x="{x + (BoxWidth / 2)}" y="{y + 28}" text-anchor="middle" fill="{ink}">{word}</text></g></a>

                """);
        }

        return svg.Append("</svg>\n").ToString();
    }

    private static bool IsWeaker(string model, string than) =>
        Weaker[than].Any(each => string.Equals(each, model, StringComparison.Ordinal) || IsWeaker(model, each));

    private static ModelCell Disagreement(string model, string other, string word, string otherWord) => new(
        Verdict.Unknown, $"The checkers disagree, so one of them is wrong: {model} {word}, {other} {otherWord}.", IsImplied: false);
}
