using System.Text;

namespace ActorDist.Lab.AppChecks;

/// <summary>What one node answered to one call.</summary>
/// <param name="Node">The node.</param>
/// <param name="Route">The method and path.</param>
/// <param name="Status">The HTTP status, or null if there was no answer.</param>
/// <param name="Text">The body, or why there was no answer.</param>
internal sealed record AppAnswer(string Node, string Route, int? Status, string Text)
{
    private const int ShownLength = 200;

    /// <summary>The target of a redirect.</summary>
    internal string? Location { get; init; }

    internal bool IsSuccess => Status is >= 200 and < 300;

    /// <summary>Whether another attempt may succeed.</summary>
    internal bool IsTransient => Status is null or >= 500 or 408 or 429;

    /// <summary>A copy whose text fits on one line of a terminal or the page.</summary>
    public AppAnswer Shortened()
    {
        var runes = Text.EnumerateRunes().Take(ShownLength);
        var line = string.Concat(runes.Select(rune => Rune.IsControl(rune) ? " " : rune.ToString()));
        return this with { Text = Text.Length > line.Length ? $"{line} ..." : line.Trim() };
    }

    public override string ToString() => $"{Route} on {Node}: {$"{Status} {Text}".Trim()}";
}
