using Xunit;

namespace ActorDist.Core.Tests.Lifecycle;

/// <summary>Runs every sequence of faults on three nodes, with every choice of a short, a medium or a long time after each.</summary>
public sealed class LifecycleSearchTests
{
    private const long ReturnTime = 15_000;

    /// <summary>Shorter than the failure detector, just too short to lose the membership, and long enough to wait outside.</summary>
    private static readonly long[] Pauses = [300, 8_900, 16_000];

    private static readonly (string Name, Action<LifecycleWorld> Apply)[] Faults =
    [
        .. Enumerable.Range(0, 3).SelectMany(FaultsOf),
        ("heal", world => world.Heal()),
    ];

    [Fact]
    public void After_any_two_faults_all_nodes_are_members_of_one_cluster_within_15_seconds() => Search(depth: 2);

    [Fact]
    [FullTier]
    public void After_any_three_faults_all_nodes_are_members_of_one_cluster_within_15_seconds() => Search(depth: 3);

    private static (string, Action<LifecycleWorld>)[] FaultsOf(int node) =>
    [
        ($"cut or heal n{node + 1} n{((node + 1) % 3) + 1}", world => Toggle(world, world.Nodes[node], world.Nodes[(node + 1) % 3])),
        ($"isolate n{node + 1}", world => Array.ForEach([1, 2], step => world.Cut(world.Nodes[node], world.Nodes[(node + step) % 3]))),
        ($"kill or start n{node + 1}", world => Toggle(world, world.Nodes[node])),
    ];

    private static void Toggle(LifecycleWorld world, ModelNode one, ModelNode other)
    {
        if (world.IsCut(one, other))
            world.Heal(one, other);
        else
            world.Cut(one, other);
    }

    private static void Toggle(LifecycleWorld world, ModelNode node)
    {
        if (node.Lifecycle is null)
            world.Start(node);
        else
            LifecycleWorld.Kill(node);
    }

    private static void Search(int depth)
    {
        var steps = Faults.SelectMany(_ => Pauses, (fault, pause) => (fault.Name, fault.Apply, Pause: pause)).ToArray();
        for (var code = 0; code < Math.Pow(steps.Length, depth); code++)
        {
            var chosen = Enumerable.Range(0, depth)
                .Select(place => steps[code / (int)Math.Pow(steps.Length, place) % steps.Length]).ToList();
            var world = new LifecycleWorld();
            world.Wait(3_500);
            Assert.True(world.IsWhole);
            foreach (var step in chosen)
            {
                step.Apply(world);
                world.Wait(step.Pause);
            }

            world.Heal();
            world.Nodes.FindAll(node => node.Lifecycle is null).ForEach(world.Start);
            world.Wait(ReturnTime);
            if ((world.Violation ?? (world.IsWhole ? null : "the cluster is not whole")) is { } violation)
                Assert.Fail($"{violation}, after: {string.Join("; ", chosen.Select(step => $"{step.Name}, wait {step.Pause} ms"))}");
        }
    }
}
