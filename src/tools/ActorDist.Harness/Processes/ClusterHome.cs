using System.Diagnostics;
using System.Text.Json;
using ActorDist.Management.Files;
using ActorDist.Testbed.Processes;

namespace ActorDist.Harness.Processes;

/// <summary>
/// A local cluster's folder, with its spec in <c>cluster.json</c> and a subfolder per node. Commands that change the cluster hold its lock,
/// so two of them cannot start the same node.
/// </summary>
internal sealed class ClusterHome
{
    private static readonly JsonSerializerOptions Format = new(JsonSerializerDefaults.Web)
    {
        WriteIndented = true,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    private static readonly TimeSpan LockTimeout = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan LockInterval = TimeSpan.FromMilliseconds(50);

    /// <summary>The patterns for a folder that may also hold the user's files.</summary>
    private static readonly string[] OwnFiles =
    [
        "/cluster.json", "/lock", "/faults.json", "/shutdown.json", "/traffic.json", "/traffic.lock", "/traffic.stop",
        "/n[1-9]/", "/n[12][0-9]/", "/cloud/", "/dashboard/", "/app-builds/", "/app-shared/",
    ];

    private ClusterSpec? _spec;

    /// <summary>Opens a cluster folder, which need not exist yet.</summary>
    /// <exception cref="ClusterException">Its cluster.json cannot be read.</exception>
    public ClusterHome(string folder)
    {
        Folder = Path.GetFullPath(folder);
        _spec = ReadSpec();
        Nodes = NodesOf(_spec);
        Cloud = CloudOf(_spec);
    }

    /// <summary>The folder's full path.</summary>
    public string Folder { get; }

    /// <summary>The nodes in numeric order. Empty before the first start.</summary>
    public IReadOnlyList<NodeProcess> Nodes { get; private set; }

    /// <summary>The simulated cloud that runs with the nodes; null if there is none.</summary>
    public CloudProcess? Cloud { get; private set; }

    /// <summary>The lab's dashboard, or null if the cluster has none.</summary>
    public DashboardProcess? Dashboard => _spec?.DashboardPort is { } port ? new DashboardProcess(Folder, port) : null;

    /// <summary>The nodes whose process has not ended.</summary>
    public IReadOnlyList<NodeProcess> Alive => [.. Nodes.Where(node => node.State != NodeState.Ended)];

    /// <summary>The nodes that can answer.</summary>
    public IReadOnlyList<NodeProcess> Running => [.. Nodes.Where(node => node.State == NodeState.Running)];

    /// <summary>The cluster's saved spec.</summary>
    /// <exception cref="ClusterException">The folder has no cluster.</exception>
    public ClusterSpec Spec => _spec ?? throw new ClusterException($"There is no cluster in {Folder}. Start one with: cluster.sh up 5");

    public string SpecFile => Path.Combine(Folder, "cluster.json");

    /// <summary>The nodes, the cloud and the dashboard.</summary>
    public IEnumerable<OwnedProcess> Processes => Nodes.Concat(new OwnedProcess?[] { Cloud, Dashboard }.OfType<OwnedProcess>());

    /// <summary>Keeps other commands from changing the cluster until disposed, and reads the spec that they left.</summary>
    /// <exception cref="ClusterException">Another command is changing it.</exception>
    public IDisposable Lock()
    {
        CreateFolder();
        FileStream held;
        try
        {
            held = new FileStream(Path.Combine(Folder, "lock"), FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        }
        catch (IOException e)
        {
            throw new ClusterException($"Another command is changing the cluster in {Folder}; wait for it to end.", e);
        }

        try
        {
            Reload();
            return held;
        }
        catch
        {
            held.Dispose();
            throw;
        }
    }

    /// <summary>Like <see cref="Lock"/>, but waits for its turn. Most commands hold the lock only to launch or signal a process.</summary>
    public async Task<IDisposable> LockAsync(CancellationToken cancellation)
    {
        var waited = Stopwatch.StartNew();
        while (true)
        {
            try
            {
                return Lock();
            }
            catch (ClusterException e) when (e.InnerException is IOException && waited.Elapsed < LockTimeout)
            {
                await Task.Delay(LockInterval, cancellation);
            }
        }
    }

    /// <summary>Reads the spec again, because another command may have changed it.</summary>
    public void Reload() => Use(ReadSpec());

    /// <summary>Saves a new spec. The nodes' data is kept.</summary>
    public void Save(ClusterSpec spec)
    {
        CreateFolder();
        AtomicFile.WriteAllText(SpecFile, JsonSerializer.Serialize(spec, Format));
        PrivatePath.TryRestrict(SpecFile);
        Use(spec);
    }

    /// <summary>The node of a name.</summary>
    /// <exception cref="ClusterException">The cluster has none of that name.</exception>
    public NodeProcess Node(string name) =>
        Nodes.FirstOrDefault(node => string.Equals(node.Name, name, StringComparison.Ordinal))
        ?? throw new ClusterException($"The cluster has no node '{name}'; it has {Names.Of(Spec.Nodes.Select(node => node.Name))}.");

    /// <summary>A node of that name, or the cloud.</summary>
    /// <exception cref="ClusterException">The cluster has none of that name.</exception>
    public OwnedProcess Process(string name) =>
        Cloud is not null && string.Equals(name, CloudSpec.Name, StringComparison.Ordinal) ? Cloud : Node(name);

    private void CreateFolder()
    {
        GitIgnore.CreateFolder(Folder);
        GitIgnore.Add(Folder, OwnFiles);
        PrivatePath.RestrictChosenFolder(Folder, name => File.Exists(Path.Combine(Folder, name, "console.log")));
    }

    /// <summary>An unchanged node keeps its object, which knows the exit code of the process that it launched.</summary>
    private void Use(ClusterSpec? spec)
    {
        var known = Nodes.ToDictionary(Describe, StringComparer.Ordinal);
        _spec = spec;
        Nodes = [.. NodesOf(spec).Select(node => known.GetValueOrDefault(Describe(node), node))];
        if (Cloud?.Spec != spec?.Cloud)
            Cloud = CloudOf(spec);

        static string Describe(NodeProcess node) => JsonSerializer.Serialize(node.Spec, Format);
    }

    private ClusterSpec? ReadSpec()
    {
        if (!File.Exists(SpecFile))
        {
            return null;
        }

        try
        {
            return JsonSerializer.Deserialize<ClusterSpec>(File.ReadAllText(SpecFile), Format);
        }
        catch (IOException e) when (e is FileNotFoundException or DirectoryNotFoundException)
        {
            // The folder is being deleted.
            return null;
        }
        catch (JsonException e)
        {
            throw new ClusterException($"{SpecFile} cannot be read: {e.Message} End the nodes by hand (their pid files lie beside it) "
                + "and remove the folder.", e);
        }
    }

    private CloudProcess? CloudOf(ClusterSpec? spec) =>
        spec?.Cloud is { } cloud ? new CloudProcess(Path.Combine(Folder, CloudSpec.Name), cloud) : null;

    private IReadOnlyList<NodeProcess> NodesOf(ClusterSpec? spec) =>
        [.. (spec?.Nodes ?? []).Select(node => new NodeProcess(Path.Combine(Folder, node.Name), node))];
}
