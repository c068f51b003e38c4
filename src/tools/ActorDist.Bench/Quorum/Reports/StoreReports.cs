using System.Net.Http.Json;
using System.Text.Json;
using System.Text.Json.Serialization;
using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Quorum.Reports;

/// <summary>Reads all quorum replicas' reports through one node.</summary>
/// <param name="node">The base of its HTTP routes.</param>
internal sealed class StoreReports(Uri node) : IDisposable
{
    private static readonly JsonSerializerOptions Format = new(JsonSerializerDefaults.Web);

    /// <summary>Its timeout exceeds the two minutes that a node waits for a repair round.</summary>
    private readonly HttpClient _http = LabCredentials.Client(node, TimeSpan.FromMinutes(5));

    /// <summary>The report of every node that answers.</summary>
    public async Task<IReadOnlyList<ReplicaReport>> AllAsync(CancellationToken cancellation) =>
        (await _http.GetFromJsonAsync<Reports>("v1/quorum", Format, cancellation))!.Nodes;

    /// <summary>Triggers anti-entropy between all pairs of replicas.</summary>
    public async Task<IReadOnlyList<RepairReport>> RepairAsync(CancellationToken cancellation)
    {
        using var answer = await _http.PostAsync(new Uri("v1/quorum/repair", UriKind.Relative), content: null, cancellation);
        answer.EnsureSuccessStatusCode();
        return (await answer.Content.ReadFromJsonAsync<Repaired>(Format, cancellation))!.Repairs;
    }

    /// <inheritdoc/>
    public void Dispose() => _http.Dispose();

    [JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Skip)]
    private sealed record Reports(IReadOnlyList<ReplicaReport> Nodes);

    [JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Skip)]
    private sealed record Repaired(IReadOnlyList<RepairReport> Repairs);
}
