using ActorDist.Harness.Runs;
using Xunit;

namespace ActorDist.SystemTests.MainJob;

/// <summary><c>--trace</c> on real nodes.</summary>
[Collection(nameof(ThreeNodes))]
public sealed class OperationTraceSpec(ThreeNodes cluster) : ClusterTest(cluster)
{
    [Theory]
    [InlineData("autoscale submit -i traced -g traced/web -c 2", "submit traced|owns shard|request claimed|group size 2")]
    [InlineData("register put -k traced -v blue", "prepare|promise|\"blue\"|accepted")]
    [InlineData("quorum put -k traced/cart -v milk", "mint \"milk\"|fsync|store \"milk\" {n1:1}|stored")]
    [InlineData("crdt add -k traced -t aw-set -e milk -w majority", "write|fsync|ack")]
    [InlineData("crdt inc -k traced-op -t op-counter -w majority", "apply|operation n1:1|have {n1:1}")]
    public async Task A_write_is_synced_on_a_majority_before_its_reply(string command, string expected)
    {
        var traced = await TracedOperation.RunAsync(Cluster.Node("n1").Spec.Http, command, Cancellation);

        var (rows, shown) = (traced.Trace.Rows, $"{traced.Reply}\n{string.Join('\n', traced.Trace.Rows)}");
        Assert.True(traced.Succeeded, shown);
        var rest = rows.Where(row => row.To is null || row.Received is not null);
        foreach (var text in expected.Split('|'))
            Assert.True((rest = rest.SkipWhile(row => !row.Text.Contains(text, StringComparison.Ordinal))).Any(), $"'{text}' is missing or too early: {shown}");
        var reply = Assert.Single(rows, row => row.To is SequenceRow.Client);
        Assert.True(rows.Where(row => row.Text is "fsync" && row.Sent < reply.Sent).DistinctBy(row => row.From, StringComparer.Ordinal).Skip(1).Any(), shown);
        Assert.All(rows, row => Assert.True(row.IsWithin("client", "n1", "n2", "n3") && !(row.Received <= row.Sent), shown));

        // A lower Lamport time does not imply a cause, so follow the messages back from the reply.
        var past = new Dictionary<string, double>(StringComparer.Ordinal) { [reply.From] = reply.Sent };
        foreach (var row in rows.OrderByDescending(row => row.Sent))
        {
            if (row.To is not null && row.Received < past.GetValueOrDefault(row.To))
                past.TryAdd(row.From, row.Sent);
        }

        var synced = past.Count(node => rows.Any(row => row.Text is "fsync" && row.IsWithin(node.Key) && row.Sent < node.Value));
        Assert.True(synced >= 2, $"The reply depends on an fsync of only {synced} nodes: {shown}");
    }

    [Theory]
    [InlineData("""{"command":["register","put","-k","refused","-v",null]}""", null, "has null")]
    [InlineData("""{"command":["register","put","-k","refused","-v","1"]}""", "retry-1", "Idempotency-Key")]
    public async Task The_route_rejects_input_that_it_cannot_honour(string body, string? key, string named)
    {
        using var http = new HttpClient { BaseAddress = Cluster.Node("n1").Spec.Http };
        using var content = new StringContent(body, System.Text.Encoding.UTF8, "application/json");
        if (key is not null)
            http.DefaultRequestHeaders.Add("Idempotency-Key", key);
        using var response = await http.PostAsync("v1/traces", content, Cancellation);

        Assert.Equal(System.Net.HttpStatusCode.BadRequest, response.StatusCode);
        Assert.Contains(named, await response.Content.ReadAsStringAsync(Cancellation), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("log level -l info")]
    [InlineData("quorum repair")]
    public async Task The_route_runs_no_other_command(string command)
    {
        var refused = await Assert.ThrowsAsync<HttpRequestException>(() => TracedOperation.RunAsync(Cluster.Node("n1").Spec.Http, command, Cancellation));
        Assert.Equal(System.Net.HttpStatusCode.BadRequest, refused.StatusCode);
    }
}
