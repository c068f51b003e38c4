using ActorDist.Core.Lifecycle;
using Xunit;

namespace ActorDist.Core.Tests.Lifecycle;

public sealed class GatheringTests
{
    private static readonly TimeSpan Settled = TimeSpan.FromSeconds(3);

    [Fact]
    public void The_first_node_bootstraps_once_all_discovered_nodes_answer_and_the_list_is_stable()
    {
        var first = new Gathering("a", 3, Settled);
        Assert.Equal(("2 of 3 nodes are present", "b"), Look(first, ["a", "b"], 0, 0));
        Assert.Equal(("the set of discovered nodes has just changed", "b c"), Look(first, ["c", "b", "a"], 0, 1));
        Assert.Equal(("1 of 4 discovered nodes do not answer, and may already be in a cluster", "b c"), Look(first, ["a", "b", "c"], 1, 9));
        Assert.Equal((null, "a b c"), Look(first, ["a", "b", "c"], 0, 9));

        var second = new Gathering("b", 3, Settled);
        Assert.Equal(("a bootstraps the cluster", "a c"), Look(second, ["a", "b", "c"], 0, 0));
        Assert.Equal(("a bootstraps the cluster", "a c"), Look(second, ["a", "b", "c"], 0, 9));
        Assert.Equal(("this node is not among the discovered nodes", "c d e"), Look(second, ["c", "d", "e"], 0, 9));
    }

    /// <summary>
    /// Nodes start in random order and discover each other after random delays. At first, the list also has a dead machine.
    /// </summary>
    [Fact]
    public void Nodes_form_one_cluster_in_any_order_of_starts()
    {
        for (var seed = 0; seed < 2000; seed++)
        {
            var chance = new Random(seed);
            var nodes = Enumerable.Range(0, 3 + chance.Next(3)).Select(number => new Node($"n{number}", chance)).ToList();
            var (gone, founded) = (chance.Next(8000), new List<string>());
            for (var now = 0; now < 30_000; now += 100)
            {
                foreach (var node in nodes.Where(node => !node.IsMember && node.Starts <= now && now % node.Interval == 0))
                {
                    var listed = nodes.Where(other => other.Starts + node.Lag <= now).ToList();
                    var step = node.Gathering.Look(listed.Select(other => other.Name), now < gone ? 1 : 0, TimeSpan.FromMilliseconds(now));
                    node.IsMember = step.Seeds.Any(name => nodes.Exists(other => other.IsMember && other.Name.Equals(name, StringComparison.Ordinal)));
                    if (!node.IsMember && step.Waits is null)
                    {
                        node.IsMember = true;
                        founded.Add(node.Name);
                    }
                }
            }

            Assert.True(founded.Count == 1 && nodes.TrueForAll(node => node.IsMember), $"seed {seed}: founded by {string.Join(", ", founded)}");
        }
    }

    private static (string? Waits, string Seeds) Look(Gathering gathering, string[] found, int silent, int seconds)
    {
        var step = gathering.Look(found, silent, TimeSpan.FromSeconds(seconds));
        return (step.Waits, string.Join(' ', step.Seeds));
    }

    private sealed class Node(string name, Random chance)
    {
        public string Name => name;

        public Gathering Gathering { get; } = new(name, 3, Settled);

        public int Starts { get; } = chance.Next(10_000);

        public int Lag { get; } = chance.Next(2900);

        public int Interval { get; } = 100 * (1 + chance.Next(10));

        public bool IsMember { get; set; }
    }
}
