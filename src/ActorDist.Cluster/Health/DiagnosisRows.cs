namespace ActorDist.Cluster.Health;

/// <summary>Prints a diagnosis. Nodes with the same finding share a row.</summary>
internal static class DiagnosisRows
{
    public static string Of(Diagnosis diagnosis) => string.Join('\n', diagnosis.Checks
        .GroupBy(finding => finding with { Node = null }, finding => finding.Node ?? "cluster")
        .Select(same => $"{same.Key.Check} | {Name(same.Key.Status)} | {string.Join(", ", same)} | {same.Key}")
        .Concat(diagnosis.Summary.Notes)
        .Append(diagnosis.Summary.ToString())
        .Append($"Status: {Name(diagnosis.Status)}"));

    private static string Name(HealthStatus status) => status.ToString().ToLowerInvariant();
}
