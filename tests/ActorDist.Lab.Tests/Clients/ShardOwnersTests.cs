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
        Assert.Null(_owners.Choose("x", 0));
        _owners.Learn(A, "x", "50 n2 n1", 0);
        Assert.Equal(B, _owners.Choose("x", 0));
        _owners.Learn(B, "x", "50 n1 n2", 0);
        Assert.Equal(A, _owners.Choose("x", 0));
    }

    [Fact]
    public void It_chooses_only_given_nodes()
    {
        foreach (var (node, name) in new[] { (A, "n1"), (B, "n2"), (C, "n3") })
            _owners.Learn(node, "x", $"50 n3 {name}", 0);

        Assert.Null(_owners.Choose("x", 0));
    }

    [Fact]
    public void It_returns_to_a_busy_node_after_its_retry_time_or_its_next_answer()
    {
        _owners.Learn(A, "x", "50 n2 n1", 0);
        _owners.Learn(B, "x", hint: null, 0, TimeSpan.FromSeconds(1));
        Assert.Equal((null, B), (_owners.Choose("x", 999), _owners.Choose("x", 1000)));

        _owners.Learn(B, "x", "50 n2 n2", 1);
        Assert.Equal(B, _owners.Choose("x", 1));
    }

    [Fact]
    public void It_doubles_the_pause_for_a_silent_address_up_to_ten_minutes()
    {
        _owners.Learn(A, "x", "50 n2 n1", 0);
        var now = 0L;
        foreach (var seconds in (int[])[30, 60, 120, 240, 480, 600, 600])
        {
            // Two concurrent attempts fail.
            _owners.Learn(B, "x", hint: null, now);
            _owners.Learn(B, "x", hint: null, now);
            now += seconds * 1000;
            Assert.Equal((null, B), (_owners.Choose("x", now - 1), _owners.Choose("x", now)));
        }
    }

    [Theory]
    [InlineData(null)]
    [InlineData("0 n2 n2")]
    [InlineData("nonsense")]
    public void It_avoids_a_node_without_a_hint_for_a_while(string? hint)
    {
        _owners.Learn(A, "x", "50 n2 n1", 0);
        _owners.Learn(B, "x", hint, 0);

        Assert.Equal((null, B), (_owners.Choose("x", 29_999), _owners.Choose("x", 30_000)));
    }
}
