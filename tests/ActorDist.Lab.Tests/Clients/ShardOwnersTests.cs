using ActorDist.Client;
using Xunit;

namespace ActorDist.Lab.Tests.Clients;

public sealed class ShardOwnersTests
{
    private static readonly Uri A = new("http://a.example"), B = new("http://b.example"), C = new("http://c.example");

    private readonly ShardOwners _owners = new([A, B]);

    [Fact]
    public void It_finds_the_owner_and_follows_a_move()
    {
        Assert.Null(_owners.Choose("x"));
        _owners.Learn(A, "x", "50 n%C3%B6 n1");
        Assert.Null(_owners.Choose("x"));
        _owners.LearnName(B, "nö");
        Assert.Equal(B, _owners.Choose("x"));
        _owners.Learn(B, "x", "50 n1 n%C3%B6");
        Assert.Equal(A, _owners.Choose("x"));
    }

    [Fact]
    public void Each_shard_has_its_own_owner()
    {
        var ids = Enumerable.Range(0, 50).Select(number => $"order-{number}").ToLookup(id => RequestShard.Of(id, 3));
        _owners.Learn(A, ids[0].First(), "3 n2 n1");
        _owners.Learn(B, ids[1].First(), "3 n1 n2");

        Assert.Equal([B, A, null], Enumerable.Range(0, 3).Select(shard => _owners.Choose(ids[shard].Last())));
    }

    [Fact]
    public void The_client_routes_only_to_its_configured_nodes()
    {
        foreach (var (node, name) in new[] { (A, "n1"), (B, "n2"), (C, "n3") })
            _owners.Learn(node, "x", $"50 n3 {name}");

        Assert.Null(_owners.Choose("x"));
    }

    [Fact]
    public void After_the_first_owner_hint_the_client_probes_unidentified_addresses_every_two_seconds()
    {
        Assert.Empty(_owners.TakeDueProbes(0));
        _owners.Learn(A, "x", "50 n2 n1");

        Assert.Equal([B], _owners.TakeDueProbes(0));
        Assert.Empty(_owners.TakeDueProbes(1999));
        Assert.Equal([B], _owners.TakeDueProbes(2000));
    }

    [Theory]
    [InlineData(null)]
    [InlineData("0 n2 n2")]
    [InlineData("nonsense")]
    public void The_client_avoids_a_node_that_sent_no_valid_owner_hint_until_it_answers_a_probe(string? hint)
    {
        _owners.Learn(B, "x", "50 n2 n2");
        _owners.Learn(B, "y", hint);
        Assert.Contains(B, _owners.TakeDueProbes(0));
        Assert.Null(_owners.Choose("x"));

        _owners.LearnName(B, "n2");
        Assert.Equal(B, _owners.Choose("x"));
    }
}
