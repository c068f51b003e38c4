using ActorDist.Cluster.Commands;
using ActorDist.Management.Commands;

namespace ActorDist.Cluster.Health;

/// <summary>Prints a diagnosis. Nodes with the same finding share a row.</summary>
internal static class DiagnosisRows
{
    public static CommandResponse Response(Diagnosis diagnosis) =>
        new CommandResponse(Of(diagnosis), final: false, data: diagnosis).OnTerminal(() =>
            TextTable.Lines(TextTable.Of(Cells(diagnosis), ["CHECK", "STATUS", "WHERE", "FINDING"], row => row), Summary(diagnosis)));

    public static string Of(Diagnosis diagnosis) =>
        string.Join('\n', Cells(diagnosis).Select(row => string.Join(" | ", row)).Append(Summary(diagnosis)));

    private static IEnumerable<object?[]> Cells(Diagnosis diagnosis) => diagnosis.Checks
        .GroupBy(finding => finding with { Node = null }, finding => finding.Node ?? "cluster")
        .Select(same => new object?[] { same.Key.Check, Name(same.Key.Status), string.Join(", ", same), same.Key });

    private static string Summary(Diagnosis diagnosis) =>
        TextTable.Lines([.. diagnosis.Summary.Notes, diagnosis.Summary.ToString(), $"Status: {Name(diagnosis.Status)}"]);

    private static string Name(HealthStatus status) => status.ToString().ToLowerInvariant();
}
