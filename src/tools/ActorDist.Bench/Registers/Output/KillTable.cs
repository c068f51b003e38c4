using ActorDist.Bench.Registers.Kills;

namespace ActorDist.Bench.Registers.Output;

/// <summary>Prints the write gaps after each kill.</summary>
internal static class KillTable
{
    public static void Print(IReadOnlyList<KillRow> rows)
    {
        var table = new MarkdownTable(
            "killed",
            "cluster write gap ms",
            "member write gap ms",
            "longest write ms",
            "before the kill ms",
            "writes after",
            "not acknowledged");
        foreach (var row in rows)
        {
            table.Add(
                $"{row.System} {row.Member}",
                Cells.Milliseconds(row.Gap.Gap.TotalMilliseconds),
                Cells.Milliseconds(row.Gap.DoorGap.TotalMilliseconds),
                Cells.Milliseconds(row.Gap.LongestWrite.TotalMilliseconds),
                Cells.Milliseconds(row.Calm.LongestWrite.TotalMilliseconds),
                Cells.Count(row.Gap.Writes),
                Cells.Count(row.Gap.NotAcknowledged));
        }

        table.Print();
        foreach (var row in rows.Where(row => row.Gap.NotAcknowledged > 0))
        {
            Console.WriteLine($"(!) {row.System}, {row.Member} killed: {row.Gap.NotAcknowledged} of {row.Gap.Writes} writes were not "
                + $"acknowledged. First error: {row.Gap.FirstError}");
        }
    }
}
