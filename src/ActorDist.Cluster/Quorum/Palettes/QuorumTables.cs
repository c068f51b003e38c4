using ActorDist.Cluster.Registers.Palettes;
using ActorDist.Core.Quorum;
using ActorDist.Core.Quorum.Placing;
using ActorDist.Management.Commands;

namespace ActorDist.Cluster.Quorum.Palettes;

/// <summary>Formats the results of the <c>quorum</c> commands as terminal tables.</summary>
internal static class QuorumTables
{
    public static string Values(QuorumKey key, QuorumOutcome outcome, ReplicaRing ring, string replicas)
    {
        var table = TextTable.Of(outcome.Siblings.Index(), ["KEY", "SIBLING", "DOT", "WRITTEN AT", "VALUE"], sibling =>
        [
            key,
            outcome.Siblings.Count > 1 ? sibling.Index + 1 : null,
            sibling.Item.Dot is { } dot ? ClockText.Of(dot, outcome.Clock, ring) : null,
            sibling.Item.WrittenAt,
            ValueText.Of(sibling.Item.Content.Value.Span),
        ]);
        return TextTable.Lines(
            table,
            Labelled("clock", outcome.Clock.Count > 0 ? ClockText.Of(outcome.Clock, ring) : null),
            Labelled("replicas", replicas),
            Labelled("context", outcome.Context),
            Labelled("session", outcome.Session),
            Labelled("warning", outcome.Warning));
    }

    public static string Written(QuorumKey key, QuorumOutcome outcome, string done, ReplicaRing ring, string replicas)
    {
        var dot = outcome.Dot is { } written ? ClockText.Of(written, outcome.Clock, ring) : null;
        return TextTable.Lines(
            TextTable.OfOne(["KEY", "RESULT", "DOT", "REPLICAS"], [key, done, dot, replicas]),
            Labelled("session", outcome.Session),
            Labelled("warning", outcome.Warning));
    }

    public static string Copies(IReadOnlyList<QuorumInspection> copies, ReplicaRing ring)
    {
        var silent = ring.Members.Select(member => member.Name).Except(copies.Select(copy => copy.Node), StringComparer.Ordinal);
        var table = TextTable.Of(copies, ["NODE", "SIBLINGS", "CLOCK", "BYTES", "EPOCH", "DIGEST"], copy =>
            [copy.Node, copy.Siblings, copy.Clock, copy.Bytes, copy.Epoch, copy.Digest]);
        return TextTable.Lines(table, TextTable.NoAnswerFrom(silent));
    }

    public static string? Repairs(IReadOnlyList<QuorumRepair> repairs) =>
        TextTable.Of(repairs, ["NODE", "COMPARED WITH", "REPAIRED HERE", "BYTES SENT", "FAILED WITH"], repair =>
            [repair.Node, string.Join(", ", repair.Exchanged), repair.Received, repair.Bytes, string.Join(", ", repair.Failed)]);

    public static string? Hints(IReadOnlyList<QuorumReport> reports)
    {
        var rows = reports.SelectMany(
            report => report.Hints.OrderBy(hint => hint.Key, StringComparer.Ordinal),
            (report, hint) => new object?[] { report.Node, hint.Key, hint.Value });
        return TextTable.Of(rows, ["NODE", "KEPT FOR", "HINTS"], row => row);
    }

    private static string? Labelled(string label, object? value) => value is null ? null : RowText.Of($"{label}: {value}");
}
