using System.Buffers.Text;
using System.Globalization;
using ActorDist.Cluster.Crdts.Replication;
using ActorDist.Core.Clocks;
using ActorDist.Core.Crdts;

namespace ActorDist.Cluster.Crdts.Documents;

/// <summary>Spells the permanent ID of a character as <c>author:number</c>, and a run of them as <c>author:number:length</c>.</summary>
internal static class CharacterIds
{
    public static string Format(Origin author)
    {
        var writer = new CrdtWriter();
        writer.Origin(author);
        return Base64Url.EncodeToString(writer.ToArray());
    }

    public static string[] Format(IEnumerable<(Dot First, int Length)> runs) =>
        [.. runs.Select(run => $"{Format(run.First.Origin)}:{run.First.Counter}:{run.Length}")];

    /// <exception cref="FormatException">It is not the ID of an editor's character.</exception>
    public static Dot Parse(string id)
    {
        if (id.Split(':') is not [var token, var digits]
            || !ulong.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var number) || number == 0)
        {
            throw new FormatException("id: no positive number");
        }

        var reader = new CrdtReader(Base64Url.DecodeFromChars(token));
        var author = reader.Origin("id");
        reader.End("id");
        return NodeOrigin.IssuerOf(author) != author ? new Dot(author, number) : throw new FormatException("id: the origin of a node");
    }
}
