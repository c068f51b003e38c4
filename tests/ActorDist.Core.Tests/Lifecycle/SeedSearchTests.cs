using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Bootstrap;
using ActorDist.Core.Lifecycle;
using ActorDist.Core.Membership;
using Xunit;

namespace ActorDist.Core.Tests.Lifecycle;

public sealed class SeedSearchTests
{
    [Fact]
    public void The_first_node_bootstraps_once_all_discovered_nodes_answer_and_the_list_is_stable()
    {
        var first = new Discoverer("a");
        Assert.Equal(("2 of 3 nodes are present", "b"), Look(first, ["a", "b"], 0, 0));
        Assert.Equal(("the set of discovered nodes has just changed", "b c"), Look(first, ["c", "b", "a"], 0, 1));
        Assert.Equal(("1 of 4 discovered nodes do not answer, and may already be in a cluster", "b c"), Look(first, ["a", "b", "c"], 1, 9));
        Assert.Equal(("no other node is in a cluster", "a b c"), Look(first, ["a", "b", "c"], 0, 9));

        var second = new Discoverer("b");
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
                    var step = node.Discoverer.Look(listed.Select(other => other.Name), now < gone ? 1 : 0, now);
                    node.IsMember = nodes.Exists(other => other.IsMember && step.Seeds.Contains(other.Name, StringComparer.Ordinal));
                    if (!node.IsMember && step.Seeds is [var first, ..] && first.Equals(node.Name, StringComparison.Ordinal))
                    {
                        node.IsMember = true;
                        founded.Add(node.Name);
                    }
                }
            }

            var isOneCluster = founded.Count == 1 && nodes.TrueForAll(node => node.IsMember);
            Assert.True(isOneCluster, $"seed {seed}: founded by {string.Join(", ", founded)}");
        }
    }

    private static (string Finding, string Seeds) Look(Discoverer node, string[] found, int silent, int seconds)
    {
        var step = node.Look(found, silent, 1000 * seconds);
        return (step.Finding, string.Join(' ', step.Seeds));
    }

    /// <summary>An empty node that requires three nodes, listed for 3 s.</summary>
    private sealed class Discoverer
    {
        private readonly List<LifecycleOutput> _outputs = [];
        private readonly SeedSearch _search;

        public Discoverer(string name) =>
            _search = new(new LifecycleOptions([]) { Self = new MemberKey(name, 1), Discovery = ("dns", 3, 3_000) }, _outputs, 0);

        /// <summary>Returns the seeds that the node joins through. If it is the first, it may bootstrap.</summary>
        public (string Finding, List<string> Seeds) Look(IEnumerable<string> found, int silent, long now)
        {
            _outputs.Clear();
            var view = new NodeView(now, new Standing(default, Cluster: null, Configuration.None), AkkaStatus.Removed, []);
            _search.Found(new LifecycleInput.Discovered([.. found.Select(node => new NodeAddress(node))], silent), view);
            var seeds = _outputs.OfType<LifecycleOutput.Join>().SelectMany(join => join.Through).Select(seed => seed.Text);
            return (_search.Describe().Split("dns: ")[1].Split('.')[0], [.. seeds]);
        }
    }

    private sealed class Node(string name, Random chance)
    {
        public string Name => name;

        public Discoverer Discoverer { get; } = new(name);

        public int Starts { get; } = chance.Next(10_000);

        public int Lag { get; } = chance.Next(2900);

        public int Interval { get; } = 100 * (1 + chance.Next(10));

        public bool IsMember { get; set; }
    }
}
