using System.Text;
using System.Text.Json.Nodes;
using ActorDist.Client;
using ActorDist.Harness.Clients;
using Xunit;

namespace ActorDist.SystemTests.MainJob;

/// <summary>Each store, used by pbm at one node and by the .NET client at another. Each side reads the other's writes.</summary>
[Collection(nameof(ThreeNodes))]
public sealed class StoresSpec(ThreeNodes cluster) : ClusterTest(cluster)
{
    [Fact]
    public async Task Registers_are_shared_by_pbm_and_the_client()
    {
        using var client = Connect();
        await PbmAsync("register", "put", "-k", "town", "-v", "Köln");
        var seen = (await client.Registers.GetAsync("town", Cancellation))!;
        Assert.Equal("Köln", seen.Text);
        Assert.NotNull(await client.Registers.ReplaceAsync("town", "Montréal"u8.ToArray(), seen.Version, Cancellation));
        Assert.Null(await client.Registers.ReplaceAsync("town", "Gent"u8.ToArray(), seen.Version, Cancellation));
        Assert.Contains("Montréal", await PbmAsync("register", "get", "-k", "town"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Transactions_are_shared_by_pbm_and_the_client()
    {
        using var client = Connect();
        await client.Transactions.RunAsync(new Transaction { Then = [Step.Increment("checking", 100)] }, Cancellation);
        foreach (var node in Cluster.Nodes)
            await Cluster.PbmAsync(node, "txn", "run", "-t", "incr checking -30; incr savings 30", "-i", "rent-12");
        var read = await client.Transactions.RunAsync(new Transaction { Then = [Step.Get("checking"), Step.Get("savings")] }, Cancellation);
        Assert.Equal(["70", "30"], read.Steps.Select(step => step.Value!.Text));
    }

    [Fact]
    public async Task A_put_past_the_sibling_limit_is_not_retried()
    {
        using var client = new ClusterClient(new ClientOptions(Cluster.Nodes[0].Spec.Http) { Patience = 2 * RealCluster.Deadline });
        await Task.WhenAll(Enumerable.Range(0, 100).Select(_ => PutAsync()));

        var error = await Assert.ThrowsAsync<NotDoneException>(() => PutAsync().WaitAsync(RealCluster.Deadline, Cancellation));

        Assert.False(error.MayBeDone);
        Assert.Contains("101 siblings", error.Message, StringComparison.Ordinal);

        Task PutAsync() => client.Quorum.PutAsync("carts", "crowded", "item"u8.ToArray(), cancellation: Cancellation);
    }

    [Fact]
    public async Task Quorum_objects_are_shared_by_pbm_and_the_client()
    {
        using var client = Connect();
        await PbmAsync("quorum", "put", "-k", "carts/one", "-v", "milk");
        await client.Quorum.PutAsync("carts", "one", "bread"u8.ToArray(), cancellation: Cancellation);
        var siblings = await client.Quorum.GetAsync("carts", "one", Cancellation);
        Assert.Equal(["bread", "milk"], siblings.Values.Select(value => Encoding.UTF8.GetString(value.Span)).Order());

        await client.Quorum.PutAsync("carts", "one", "breakfast"u8.ToArray(), siblings, Cancellation);
        var resolved = await PbmAsync("quorum", "get", "-k", "carts/one");
        Assert.Contains("breakfast", resolved, StringComparison.Ordinal);
        Assert.DoesNotContain("milk", resolved, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("aw-set")]
    [InlineData("op-set")]
    public async Task Crdts_are_shared_by_pbm_and_the_client(string type)
    {
        using var client = Connect();
        var name = $"basket-{type}";
        await PbmAsync("crdt", "add", "-k", name, "-t", type, "-e", "milk", "-w", "all");
        await client.Objects.ChangeAsync(type, name, new() { ["act"] = "add", ["element"] = "salt" }, Reach.All, Cancellation);
        var elements = await client.Objects.GetAsync(type, name, cancellation: Cancellation);
        Assert.Equal(["milk", "salt"], elements!.AsArray().Select(element => (string)element!).Order());
        Assert.Contains("salt", await PbmAsync("crdt", "get", "-k", name, "-t", type), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Locks_and_queues_are_shared_by_pbm_and_the_client()
    {
        using var client = Connect();
        await using (await client.Locks.AcquireAsync("deploy", TimeSpan.FromMinutes(1), Cancellation))
        {
            var second = await Script.RunAsync(
                "scripts/pbm", Home.Folder, $"127.0.0.1:{Cluster.Nodes[0].Spec.PbmPort}", "recipe", "lock", "acquire", "-k", "deploy");
            Assert.True(second.ExitCode == 1, $"{second}");
        }

        await PbmAsync("recipe", "lock", "acquire", "-k", "deploy");

        await PbmAsync("recipe", "work-queue", "put", "-k", "jobs", "-v", "resize");
        await using var job = await client.Work.TakeAsync("jobs", cancellation: Cancellation).WaitAsync(RealCluster.Deadline, Cancellation);
        Assert.Equal("resize", job.Text);
        Assert.True(await job.DoneAsync(Cancellation));
    }

    [Fact]
    public async Task Scaling_requests_are_shared_by_pbm_and_the_client()
    {
        using var client = Connect();
        await PbmAsync("autoscale", "submit", "-i", "order-1", "-g", "ordered", "-c", "2");
        foreach (var id in (string[])["order-1", "order-2"])
        {
            var request = new JsonObject { ["groupId"] = "ordered", ["change"] = 2 };
            await client.DoAsync(HttpMethod.Put, $"v1/requests/{id}", request, Cancellation);
        }

        Assert.Contains("executed", await PbmAsync("autoscale", "request", "-i", "order-2"), StringComparison.Ordinal);
        var groups = await Cluster.Nodes[2].Client.GroupsAsync(Cancellation);
        Assert.Contains(new GroupView("ordered", Capacity: 4, Requests: 2), groups);
    }

    private ClusterClient Connect() => new(new ClientOptions(Cluster.Nodes[1].Spec.Http));

    private Task<string> PbmAsync(params string[] words) => Cluster.PbmAsync(Cluster.Nodes[0], words);
}
