using System.Globalization;
using System.Runtime.InteropServices;

namespace ActorDist.Core.Crdts.Documents;

/// <summary>Identifies a version of a document's text on one node.</summary>
/// <param name="Epoch">A cluster-wide unique ID, assigned when the node opens the document.</param>
/// <param name="Number">The number of changes since then.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct DocumentRevision(ulong Epoch, long Number)
{
    /// <summary>The next revision.</summary>
    public DocumentRevision Next => this with { Number = Number + 1 };

    /// <summary>Parses the output of <see cref="ToString"/>. Returns null if the text is invalid.</summary>
    public static DocumentRevision? TryParse(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        var dot = text.IndexOf('.', StringComparison.Ordinal);
        return dot > 0
            && ulong.TryParse(text.AsSpan(0, dot), NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var epoch)
            && long.TryParse(text.AsSpan(dot + 1), NumberStyles.None, CultureInfo.InvariantCulture, out var number)
                ? new DocumentRevision(epoch, number)
                : null;
    }

    /// <summary>Epoch and number, <c>9f0c.12</c>.</summary>
    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Epoch:x}.{Number}");
}
