using System.Diagnostics;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Links;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Requests;
using ActorDist.Testbed.Processes;
using Xunit;
using Xunit.Sdk;
using Xunit.v3;

// A test's nodes need all cores. Beside another test's nodes, they would miss heartbeats and be declared dead.
[assembly: Parallelization(Mode = ParallelMode.None)]

namespace ActorDist.SystemTests;

/// <summary>
/// Node processes on free ports, with the test profile. <see cref="ResetAsync"/> starts them, and makes them healthy again between tests.
/// Stored data survives a reset, so each test uses its own keys and request IDs.
/// </summary>
public class RealCluster : IAsyncDisposable
{
    /// <summary>The timeout for anything that the cluster does by itself, long enough for a busy machine.</summary>
    public static readonly TimeSpan Deadline = TimeSpan.FromSeconds(60);

    private readonly ClusterSpec _spec;
    private ClusterHome? _home;
    private int _workloads;

    /// <summary>The five nodes that the tests of <see cref="SystemSpec"/> share.</summary>
    public RealCluster()
        : this(Of(5, Downing.OnCrash))
    {
    }

    internal RealCluster(ClusterSpec spec) => _spec = spec;

    /// <summary>Its folder and processes.</summary>
    internal ClusterHome Home => _home ??= NewHome();

    /// <summary>The clock for all timestamps in a test.</summary>
    public Stopwatch Clock { get; } = Stopwatch.StartNew();

    /// <summary>Starts and stops the nodes.</summary>
    internal ClusterControl Control => new(Home);

    /// <summary>Its nodes.</summary>
    internal IReadOnlyList<NodeProcess> Nodes => Home.Nodes;

    /// <summary>Describes a cluster with the test profile and further settings, each <c>path=value</c>.</summary>
    internal static ClusterSpec Of(int nodes, Downing downing = Downing.Off, params string[] settings) =>
        ClusterSpec.Of(nodes, "lab", freePorts: true, [.. TestProfile.Settings(downing), .. settings]);

    /// <summary>Kills the processes, keeps their logs and deletes their data. A later reset starts a new cluster.</summary>
    public async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        if (_home is null)
            return;
        await Control.KillAllAsync();
        NodeLogs.KeepAndDelete(_home.Folder);
        _home = null;
    }

    /// <summary>Undoes pauses, link faults and kills, then waits until the cluster is ready. Discards the cluster if that fails.</summary>
    public async Task ResetAsync(CancellationToken cancellation)
    {
        try
        {
            foreach (var node in Nodes.Where(node => node.State == NodeState.Paused))
                await node.ResumeAsync(cancellation);
            await new FaultSwitchLinks(() => Nodes).HealAsync(cancellation);
            await RestoreAsync(cancellation);
            await ReadyAsync(cancellation);
        }
        catch
        {
            await DisposeAsync();
            throw;
        }
    }

    /// <summary>
    /// The readiness barrier. Every node is ready, sees exactly these nodes Up, and reaches all of them as replicas of the registers and of
    /// the quorum store.
    /// </summary>
    public async Task ReadyAsync(CancellationToken cancellation)
    {
        await MembersBecomeAsync(Nodes, Nodes, cancellation);
        foreach (var node in Nodes)
        {
            var seen = default((bool Ready, bool Changing, int Registers, int Quorum));
            await Eventually.HoldsAsync(
                async () =>
                {
                    var replicas = await node.Client.ReplicasAsync(cancellation);
                    var placement = await node.Client.PlacementAsync("any/key", cancellation);
                    seen = (await node.Client.IsReadyAsync(cancellation), replicas.Joint, replicas.Reports.Count(report => report.IsMember),
                        placement.PreferenceList.Count(place => place.IsUp));
                    return seen == (true, false, Nodes.Count, Nodes.Count);
                },
                () => $"{node.Name} is ready with {Nodes.Count} replicas; (ready, changing replicas, registers, quorum store) = {seen}");
        }
    }

    /// <summary>Runs a pbm command at a node, and returns its output. Fails the test if the command fails.</summary>
    internal async Task<string> PbmAsync(NodeProcess node, params string[] words)
    {
        var result = await Script.RunAsync("scripts/pbm", Home.Folder, [$"{NodeSpec.Loopback}:{node.Spec.PbmPort}", .. words]);
        Assert.True(result.ExitCode == 0, $"pbm {string.Join(' ', words)} at {node.Name}: {result}");
        return result.Output;
    }

    /// <summary>The node with this name.</summary>
    internal NodeProcess Node(string name) => Home.Node(name);

    /// <summary>All nodes except the given ones.</summary>
    internal IReadOnlyList<NodeProcess> Others(params NodeProcess[] without) => [.. Nodes.Where(node => !without.Contains(node))];

    /// <summary>Starts the nodes that are not running, and waits until every node sees all of them Up.</summary>
    public async Task RestoreAsync(CancellationToken cancellation)
    {
        if (Home.Alive.Count == 0)
        {
            await Control.StartAllAsync(Home.Spec, new Progress<string>(), cancellation);
            return;
        }

        foreach (var node in Nodes.Where(node => node.State == NodeState.Ended))
        {
            await Control.StartAsync(node.Name, new Progress<string>(), cancellation);
        }

        await ClusterControl.WaitUntilUpAsync(Nodes, new Progress<string>(), cancellation);
    }

    /// <summary>Starts a node that the cluster was not started with.</summary>
    public Task JoinAsync(string name, CancellationToken cancellation) => Control.StartAsync(name, new Progress<string>(), cancellation);

    /// <summary>Makes an added node leave, and removes it from the cluster's description.</summary>
    public async Task RemoveAsync(string name, CancellationToken cancellation)
    {
        await Node(name).EndAsync(ClusterControl.LeaveTimeout, cancellation);
        Home.Save(Home.Spec with { Nodes = [.. Home.Spec.Nodes.Where(node => !string.Equals(node.Name, name, StringComparison.Ordinal))] });
    }

    /// <summary>The node that the shard coordinator lives on.</summary>
    internal async Task<NodeProcess> OldestAsync(CancellationToken cancellation) =>
        Node((await Nodes[0].Client.MembersAsync(cancellation)).OldestName!);

    /// <summary>
    /// Requests with unique IDs. Their group names have a prefix that no other test uses, because an ambiguous name is rejected.
    /// </summary>
    internal IReadOnlyList<ScalingRequest> NewRequests(int count) =>
        [.. Workload.Of(Interlocked.Increment(ref _workloads), count).Select(request => request with { GroupId = $"load-{request.GroupId}" })];

    /// <summary>The node of each shard, once all regions answer.</summary>
    internal async Task<IReadOnlyDictionary<string, string>> ShardHomesAsync(NodeProcess witness, CancellationToken cancellation)
    {
        IReadOnlyDictionary<string, string>? homes = null;
        await Eventually.HoldsAsync(
            async () => (homes = ShardHomes.Of(await witness.Client.ShardsAsync(cancellation))) is not null,
            () => "all regions answer where their shards are, and each is in one place");
        return homes!;
    }

    /// <summary>The node of each shard, once each of these nodes has some. A restarted node gets its shards by rebalancing.</summary>
    internal async Task<IReadOnlyDictionary<string, string>> ShardHomesWithAsync(
        IReadOnlyCollection<NodeProcess> nodes, CancellationToken cancellation)
    {
        IReadOnlyDictionary<string, string> homes = new Dictionary<string, string>(StringComparer.Ordinal);
        await Eventually.HoldsAsync(
            async () =>
            {
                homes = await ShardHomesAsync(nodes.First(), cancellation);
                return nodes.All(node => homes.Values.Contains(node.Name, StringComparer.Ordinal));
            },
            () => $"{Names.Of(nodes.Select(node => node.Name))} have shards");
        return homes;
    }

    /// <summary>Whether another node reports this node's disk as a register replica.</summary>
    internal async Task<bool> IsReplicaAsync(NodeProcess node, CancellationToken cancellation) =>
        (await Others(node)[0].Client.ReplicasAsync(cancellation)).Reports
            .Any(report => string.Equals(report.Node, node.Name, StringComparison.Ordinal) && report.IsMember);

    /// <summary>Replaces the node's old disk with its new one in the replica set.</summary>
    internal async Task TakeInAsync(NodeProcess node, CancellationToken cancellation)
    {
        var refused = "";
        await Eventually.HoldsAsync(
            async () =>
            {
                try
                {
                    await Others(node)[0].Client.ChangeReplicasAsync([node.Name], [node.Name], cancellation);
                }
                catch (HttpRequestException e)
                {
                    // Another node may not have heard of the new disk yet.
                    refused = e.Message;
                }

                return await IsReplicaAsync(node, cancellation);
            },
            () => $"the new disk of {node.Name} is a replica; {refused}");
    }

    /// <summary>Waits until each of these nodes has lost its membership, and waits for its cluster without having exited.</summary>
    internal static async Task WaitOutsideAsync(IEnumerable<NodeProcess> nodes, CancellationToken cancellation)
    {
        foreach (var node in nodes)
        {
            string? state = null;
            await Eventually.HoldsAsync(
                async () => (state = await node.Client.StateAsync(cancellation)) is "awaiting-majority" or "awaiting-links",
                () => $"{node.Name} waits for its cluster; its process is {node.State}, and its state is '{state}'");
        }
    }

    /// <summary>Waits until every witness lists exactly these members, all Up, and suspects none.</summary>
    internal Task MembersBecomeAsync(IReadOnlyList<NodeProcess> members, IReadOnlyList<NodeProcess> witnesses, CancellationToken cancellation)
    {
        var seen = "";
        return Eventually.HoldsAsync(
            async () =>
            {
                var views = await Task.WhenAll(witnesses.Select(witness => witness.Client.MembersAsync(cancellation)));
                seen = string.Join("; ", views.Select(view => string.Join(' ', view.Members.Select(m => $"{m.Name}={m.Status}"))));
                return views.All(view =>
                    view.Unreachable.Count == 0
                    && view.Members.All(member => member.IsUp)
                    && view.Members.Select(member => member.Name).ToHashSet(StringComparer.Ordinal)
                        .SetEquals(members.Select(member => member.Name)));
            },
            () => $"{Names.Of(members.Select(member => member.Name))} are the members; seen: {seen}");
    }

    /// <summary>
    /// Waits until a survivor reports that this incarnation was downed because a majority of the members found its port closed.
    /// </summary>
    internal async Task DownedOnEvidenceAsync(
        NodeProcess victim, string uid, IReadOnlyList<NodeProcess> survivors, CancellationToken cancellation)
    {
        EvidenceView?[] seen = [];
        await Eventually.HoldsAsync(
            async () =>
            {
                seen = await Task.WhenAll(survivors.Select(async node => (await node.Client.PhiAsync(cancellation)).Of(victim.Name, uid)));
                return seen.Any(evidence => evidence is { IsDecided: true });
            },
            () => $"{victim.Name} is downed on evidence; seen: {string.Join("; ", seen.AsEnumerable())}");
        var decided = seen.First(evidence => evidence is { IsDecided: true })!;
        Assert.Empty(decided.VetoedBy);
        Assert.Contains(decided.DecidedBy, survivors.Select(node => node.Name));
        Assert.InRange(decided.RefusedBy.Count, (Nodes.Count / 2) + 1, Nodes.Count - 1);
    }

    private ClusterHome NewHome()
    {
        var home = new ClusterHome(Directory.CreateTempSubdirectory("actordist-tests-").FullName);
        home.Save(_spec);
        return home;
    }
}
