using ActorDist.Harness.Clients;
using ActorDist.Harness.Cloud;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Autoscale;

/// <summary>Three fresh durable nodes, and optionally a simulated cloud with zero build time.</summary>
internal sealed class AutoscaleCluster : IAsyncDisposable
{
    /// <summary>How many nodes.</summary>
    public const int Size = 3;

    private const int GroupsOfTenant = 1000;
    private const int AtOnce = 32;
    private const int Attempts = 10;
    private readonly ClusterHome _home = new(Directory.CreateTempSubdirectory("actordist-bench-").FullName);

    private AutoscaleCluster() => Control = new ClusterControl(_home);

    /// <summary>The nodes.</summary>
    public IReadOnlyList<NodeProcess> Nodes => _home.Nodes;

    /// <summary>A client of the simulated cloud.</summary>
    public CloudClient Cloud => _home.Cloud!.Client;

    /// <summary>The cloud's process.</summary>
    public CloudProcess CloudProcess => _home.Cloud!;

    /// <summary>Starts and ends nodes.</summary>
    public ClusterControl Control { get; }

    /// <summary>Starts the cluster. Settings are profile overrides, each path=value. Groups converge only with a cloud.</summary>
    public static async Task<AutoscaleCluster> StartAsync(
        string profile, IReadOnlyList<string> settings, bool withCloud, IProgress<string> progress, CancellationToken cancellation)
    {
        var cluster = new AutoscaleCluster();
        try
        {
            var spec = ClusterSpec.Of(Size, profile, freePorts: true, settings) with
            {
                Cloud = withCloud ? CloudSpec.Of(freePort: true, buildTime: "0") : null,
            };
            await cluster.Control.StartAllAsync(spec, progress, cancellation);
            return cluster;
        }
        catch
        {
            await cluster.DisposeAsync();
            throw;
        }
    }

    /// <summary>Returns a node's API client for a group's tenant.</summary>
    public static GroupClient Client(NodeProcess node, GroupHandle group) => new(node.Spec.Http, group.Tenant);

    /// <summary>Creates groups without servers.</summary>
    /// <param name="count">The number of groups.</param>
    /// <param name="most">The maximum size of each.</param>
    /// <param name="changes">The server delta of each policy to create.</param>
    /// <param name="progress">Receives status text.</param>
    /// <param name="cancellation">Cancels the creation.</param>
    public async Task<IReadOnlyList<GroupHandle>> CreateAsync(
        int count, int most, IReadOnlyList<int> changes, IProgress<string> progress, CancellationToken cancellation)
    {
        var (groups, done) = (new GroupHandle[count], 0);
        await ForEachAsync(Enumerable.Range(0, count), async (i, token) =>
        {
            groups[i] = await new GroupClient(Nodes[i % Size].Spec.Http, $"bench-{i / GroupsOfTenant}").CreateAsync($"bench-{i}", most, changes, $"{Guid.NewGuid():N}", token);
            progress.Report($"{Interlocked.Increment(ref done)} of {count} groups created");
        }, cancellation);
        return groups;
    }

    /// <summary>Executes a policy of each group once, and waits for the answers.</summary>
    /// <exception cref="ClusterException">One was not acknowledged.</exception>
    public Task ExecuteAsync(IReadOnlyList<GroupHandle> groups, int change, CancellationToken cancellation) =>
        ForEachAsync(groups.Index(), async (next, token) =>
        {
            var (i, group) = next;
            var key = $"{Guid.NewGuid():N}";
            SubmitReply? reply = null;
            for (var attempt = 0; attempt < Attempts && reply?.Outcome != SubmitOutcome.Executed; attempt++)
            {
                reply = await Client(Nodes[(i + attempt) % Size], group).ExecuteAsync(group, change, key, TimeSpan.FromSeconds(20), token);
                if (reply.Outcome == SubmitOutcome.Refused)
                    break;
            }

            if (reply?.Outcome != SubmitOutcome.Executed)
                throw new ClusterException($"{group.Name} by {change} was not acknowledged: {reply?.Error}");
        }, cancellation);

    /// <summary>Waits for the cloud to create a group's nth server, and returns the creation time.</summary>
    /// <exception cref="ClusterException">The wait timed out.</exception>
    public async Task<DateTimeOffset> CreatedAsync(GroupHandle group, int number, CancellationToken cancellation)
    {
        LedgerEntry? entry = null;
        await Polling.UntilAsync(
            async token =>
            {
                entry = (await Cloud.LedgerAsync(group.Key, token)).Where(done => done.Action is "created").ElementAtOrDefault(number - 1);
                return entry is not null;
            },
            TimeSpan.FromMinutes(2),
            TimeSpan.FromMilliseconds(20),
            cancellation);
        return entry?.At ?? throw new ClusterException($"The cloud was not asked for server {number} of {group.Name} in time.");
    }

    /// <summary>Processes items with bounded parallelism.</summary>
    public static Task ForEachAsync<T>(IEnumerable<T> all, Func<T, CancellationToken, ValueTask> work, CancellationToken cancellation) =>
        Parallel.ForEachAsync(all, new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = cancellation }, work);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await Control.KillAllAsync();
        Directory.Delete(_home.Folder, recursive: true);
    }
}
