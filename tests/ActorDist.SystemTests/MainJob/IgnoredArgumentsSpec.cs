using ActorDist.Client;
using ActorDist.Harness.Clients;
using Xunit;

namespace ActorDist.SystemTests.MainJob;

[Collection(nameof(ThreeNodes))]
public sealed class IgnoredArgumentsSpec(ThreeNodes cluster) : ClusterTest(cluster)
{
    [Theory]
    [InlineData("PUT", "v1/quorum/lww/ignored", "", "If-None-Match", "If-None-Match")]
    [InlineData("PUT", "v1/registers/ignored", "?if-version=99", null, "the header If-Match")]
    [InlineData("PUT", "v1/registers/ignored", "?cas=99", null, "'cas'")]
    [InlineData("PUT", "v1/registers/ignored", "?prevExist=true", null, "'prevExist'")]
    [InlineData("PUT", "v1/registers/ignored", "?TTL=5", null, "'TTL'")]
    [InlineData("PUT", "v1/registers/ignored", "", "If-Unmodified-Since", "If-Unmodified-Since")]
    [InlineData("POST", "v1/registers/ignored", "/increment?delta=-5", null, "JSON body")]
    [InlineData("PUT", "v1/crdts/pncounter/ignored", "", "If-Match", "If-Match")]
    [InlineData("PUT", "v1/crdts/pncounter/ignored", "?write=all", null, "?w=")]
    [InlineData("PUT", "v1/crdts/pncounter/ignored", "?r=all", null, "?w=")]
    [InlineData("GET", "v1/crdts/pncounter/ignored", "?read=local", null, "?r=")]
    [InlineData("GET", "v1/crdts/pncounter/ignored", "?Consistency-Level=majority", null, "?r=")]
    [InlineData("DELETE", "v1.0/acme/groups/ignored", "?dry_run=true", null, "'dry_run'")]
    public async Task Should_reject_a_write_whose_condition_or_argument_would_be_ignored(string method, string path, string rest, string? header, string error)
    {
        var reply = await SendAsync(method, path + rest, header);

        Assert.Equal(400, reply.Status);
        Assert.Contains(error, reply.Error);
        Assert.Equal(404, (await SendAsync("GET", path)).Status);
    }

    [Fact]
    public async Task Should_accept_harmless_parameters_and_explain_an_unescaped_slash()
    {
        Assert.Equal(204, (await SendAsync("PUT", "v1/registers/harmless?source=script&_=17&trace-id=a")).Status);
        Assert.Equal(204, (await SendAsync("PUT", "v1/crdts/pncounter/harmless?w=all&r=all")).Status);
        Assert.Equal(200, (await SendAsync("GET", "v1/crdts/pncounter/harmless?source=all")).Status);
        Assert.Contains("%2F", (await SendAsync("GET", "v1/registers/job/001/watch")).Error);
    }

    [Theory]
    [InlineData("""{"expected":"old"}""", false, 400, 200)]
    [InlineData("""{"expected":"old"}""", true, 400, 200)]
    [InlineData("{}", true, 204, 404)]
    public async Task Should_reject_a_body_that_would_be_ignored(string body, bool isChunked, int status, int statusOfRead)
    {
        const string Route = "v1/registers/ignored-body";
        await SendAsync("PUT", Route);
        using var http = new HttpClient { BaseAddress = Cluster.Nodes[0].Spec.Http };
        using var delete = new HttpRequestMessage(HttpMethod.Delete, Route) { Content = new StringContent(body) };
        delete.Headers.TransferEncodingChunked = isChunked;

        using var reply = await http.SendAsync(delete, Cancellation);

        Assert.Equal((status, statusOfRead), ((int)reply.StatusCode, (await SendAsync("GET", Route)).Status));
    }

    private Task<Reply> SendAsync(string method, string route, string? header = null) => NodeHttp.SendAsync(
        new HttpMethod(method), new Uri(Cluster.Nodes[0].Spec.Http, route), body: null, RealCluster.Deadline, Cancellation, header is null ? [] : [(header, "*")]);
}
