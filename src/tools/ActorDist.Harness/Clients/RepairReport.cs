namespace ActorDist.Harness.Clients;

/// <summary>Reads the doctor's <c>repair</c> check.</summary>
internal static class RepairReport
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    /// <summary>For each replica that has the check, whether it has every write. Versions without register repair are missing.</summary>
    /// <exception cref="HttpRequestException">The node did not answer.</exception>
    public static async Task<IReadOnlyDictionary<string, bool>> ReadAsync(Uri node, CancellationToken cancellation)
    {
        var at = new Uri(node, "v1/doctor");
        var reply = await NodeHttp.SendAsync(HttpMethod.Get, at, body: null, Timeout, cancellation);
        return (reply.Status == 404 ? [] : reply.Read<Diagnosis>(at).Checks)
            .Where(finding => finding.Check is "repair")
            .GroupBy(finding => finding.Node, StringComparer.Ordinal)
            .ToDictionary(findings => findings.Key, findings => findings.All(finding => finding.Status is "ok"), StringComparer.Ordinal);
    }

    private sealed record Diagnosis(IReadOnlyList<Finding> Checks);

    private sealed record Finding(string Check, string Status, string Node = "");
}
