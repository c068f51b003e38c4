using System.Text.Json;
using System.Text.Json.Nodes;
using ActorDist.Harness.Applications;
using ActorDist.Harness.Clients;
using ActorDist.Management.Files;
using ActorDist.Testbed.Processes;
using CliWrap;

namespace ActorDist.Harness.Processes;

/// <summary>One node of a cluster as an operating-system process.</summary>
internal sealed class NodeProcess : OwnedProcess
{
    /// <summary>The file in a node's folder that names the build of the application that it was started with.</summary>
    public const string BuildFile = "build.json";

    public static readonly string Executable = FindExecutable("ActorDist.Node", "actordist");

    /// <summary>Takes a mutant's name, followed by the usual node arguments.</summary>
    private static readonly string MutantExecutable = FindExecutable("ActorDist.Mutants", "actordist-mutant");

    /// <summary>Represents the node in a folder, which is created at the first start. The node need not be running.</summary>
    public NodeProcess(string folder, NodeSpec spec)
        : base(folder, spec.Name)
    {
        Spec = spec;
        Client = new NodeClient(spec.Http);
    }

    /// <summary>Whether the program with the broken nodes exists. Only a source checkout builds it.</summary>
    public static bool HasMutants => File.Exists(MutantExecutable);

    public string CopyOfDisk => DataFolder + ".copy";

    /// <summary>Where it listens.</summary>
    public NodeSpec Spec { get; }

    /// <summary>Its HTTP routes.</summary>
    public NodeClient Client { get; }

    /// <summary>The application's build, which it keeps across starts. Null for an ActorDist node, or before the first start.</summary>
    public AppBuild? Build =>
        new FileInfo(Path.Combine(Folder, BuildFile)) is { Exists: true, Length: > 0 } file
            ? JsonSerializer.Deserialize<AppBuild>(File.ReadAllText(file.FullName), JsonSerializerOptions.Web)
            : null;

    /// <summary>False if it runs a part of an application that does not join the Akka cluster.</summary>
    public bool IsMember => Spec.AppPort is null || Build?.IsMember is not false;

    /// <summary>Identifies its running actor system. Null while it has none, as in the middle of a restart within its process.</summary>
    public long? Incarnation
    {
        get
        {
            try
            {
                var endpoints = JsonNode.Parse(File.ReadAllText(Path.Combine(DataFolder, "endpoints.json")))!;
                return State == NodeState.Ended ? null : (long)endpoints["incarnation"]!;
            }
            catch (FileNotFoundException)
            {
                return null;
            }
        }
    }

    /// <summary>Starts the node's process; does not wait for it to do anything.</summary>
    /// <param name="cluster">For the profile, the replicas and the settings.</param>
    /// <param name="seeds">The nodes whose cluster it joins.</param>
    /// <param name="through">An optional wrapper command that execs the node.</param>
    /// <exception cref="ClusterException">It runs already, a port is taken, or the node was not built.</exception>
    public void Start(ClusterSpec cluster, IEnumerable<NodeSpec> seeds, IReadOnlyList<string>? through = null)
    {
        if (cluster.App is { } app)
        {
            // A node that a smaller cluster left out may have lost its build.
            var build = Build is { } own && File.Exists(own.Assembly) ? own : app.BuildOf(Spec.Number);
            var launch = new AppLaunch(Path.GetDirectoryName(Folder)!, cluster, Spec, build, seeds);
            Launch(AppLaunch.Dotnet, launch.Command, Spec.Ports, through, launch.Prepare);
            AtomicFile.WriteAllText(Path.Combine(Folder, BuildFile), JsonSerializer.Serialize(build, JsonSerializerOptions.Web));
            return;
        }

        Launch(
            cluster.Mutant is null ? Spec.Program ?? Executable : MutantExecutable,
            [.. cluster.Mutant is { } mutant ? (string[])[mutant] : [], .. Arguments(cluster, seeds)],
            Spec.Ports,
            [.. Spec.Namespace is { } name ? (string[])["ip", "netns", "exec", name] : [], .. through ?? []]);
    }

    /// <summary>Makes its next start take the cluster's latest build of the application.</summary>
    public void ForgetBuild()
    {
        if (Build is not null)
            File.Delete(Path.Combine(Folder, BuildFile));
    }

    /// <summary>Runs <c>actordist check</c>, and returns why the node would reject its settings, or null.</summary>
    /// <exception cref="ClusterException">The node's program cannot be run.</exception>
    public async Task<string?> CheckSettingsAsync(ClusterSpec cluster, CancellationToken cancellation)
    {
        var runtime = Environment.GetEnvironmentVariable("DOTNET_ROOT") ?? DetachedProcess.RuntimeRoot;
        var command = Cli.Wrap(Executable)
            .WithArguments(["check", "--json", .. Arguments(cluster, cluster.Seeds())])
            .WithEnvironmentVariables(variables => variables.Set("DOTNET_ROOT", runtime));
        var check = await Tool.ResultOfAsync(command, cancellation);
        if (check.StandardOutput.Split('\n').LastOrDefault(line => line.StartsWith('{')) is not { } report)
            return $"'actordist check' ended with exit code {check.ExitCode}. {check.StandardError}".TrimEnd();

        var settings = JsonNode.Parse(report)!["findings"]!.AsArray().First(finding => $"{finding!["about"]}" is "settings")!;
        return $"{settings["verdict"]}" is "fault" ? $"{settings["text"]}" : null;
    }

    /// <summary>Deletes the node's data, to simulate a new disk. The node must be stopped.</summary>
    /// <exception cref="ClusterException">The node is running.</exception>
    public void WipeDisk()
    {
        if (State != NodeState.Ended)
        {
            throw new ClusterException($"{Name} is running. Kill or stop it before wiping its disk.");
        }

        Directory.Delete(DataFolder, recursive: true);
    }

    /// <summary>Copies the node's data file by file, even while it runs, as an operator might.</summary>
    public void CopyDisk() => CopyFolder(DataFolder, CopyOfDisk);

    /// <summary>Gives a node that has never run a copy of another data directory.</summary>
    public void CopyDiskFrom(string dataFolder) => CopyFolder(dataFolder, DataFolder);

    /// <summary>Replaces the node's data with the earlier copy. The node must be stopped.</summary>
    /// <exception cref="ClusterException">The node is running.</exception>
    public void PutCopyBack()
    {
        WipeDisk();
        Directory.Move(CopyOfDisk, DataFolder);
    }

    /// <summary>SIGTERM: waits until the node has left the cluster and its process has ended.</summary>
    public async Task StopAsync(TimeSpan timeout, CancellationToken cancellation)
    {
        var process = Running();
        if (State == NodeState.Paused)
        {
            throw new ClusterException($"{Name} is paused and cannot leave; resume it first, or kill it.");
        }

        if (!process.Send(Signal.Terminate) && process.IsAlive)
            throw new ClusterException($"{Name} was started from another console, so Ctrl+Break cannot reach it. Run: pbm cluster leave -a {Name}");
        await ExpectAsync(() => !process.IsAlive, "did not exit after SIGTERM; see its log, or kill it", timeout, cancellation);
    }

    /// <summary>Copies a folder recursively, except the lock file that the running process holds.</summary>
    private static void CopyFolder(string from, string to)
    {
        Directory.CreateDirectory(to);
        foreach (var file in Directory.GetFiles(from).Where(file => !string.Equals(Path.GetFileName(file), "lock", StringComparison.Ordinal)))
            File.Copy(file, Path.Combine(to, Path.GetFileName(file)));
        foreach (var folder in Directory.GetDirectories(from))
            CopyFolder(folder, Path.Combine(to, Path.GetFileName(folder)));
    }

    /// <summary>Writes the node's credentials if it uses TLS, and returns the settings that name them.</summary>
    private string[] PrepareTls()
    {
        if (!Spec.Tls)
            return [];
        var files = LabCredentials.Write(Path.GetDirectoryName(DataFolder)!, Name, Spec.Host);
        return
        [
            $"actordist.tls.certificate=\"{files.Certificate}\"",
            $"actordist.tls.certificate-key=\"{files.Key}\"",
            $"actordist.tls.authority=\"{files.Authority}\"",
            // On loopback, HTTP uses TLS only if it has its own certificate setting.
            $"actordist.http.certificate=\"{files.Certificate}\"",
            $"actordist.http.certificate-key=\"{files.Key}\"",
            $"actordist.token-file=\"{files.Tokens}\"",
        ];
    }

    /// <summary>Writes the node's bootstrap permit if no node beside it has data, and returns the setting that names it.</summary>
    private string PreparePermit()
    {
        var own = Directory.CreateDirectory(Path.GetDirectoryName(DataFolder)!);
        var permit = Path.Combine(own.FullName, "bootstrap-permit");
        if (!own.Parent!.EnumerateDirectories().Any(node => File.Exists(Path.Combine(node.FullName, "data", "identity"))))
            File.WriteAllText(permit, "");
        return $"actordist.node.bootstrap-permit=\"{permit.Replace('\\', '/')}\"";
    }

    private IEnumerable<string> Arguments(ClusterSpec cluster, IEnumerable<NodeSpec> seeds) =>
    [
        "--name", Name,
        "--host", Spec.PublicHost ?? Spec.Host,
        .. Spec.PublicHost is null ? (string[])[] : ["--bind", Spec.Host],
        "--port", Spec.Port.ToString(),
        "--http", Spec.HttpPort.ToString(),
        "--http2", Spec.Http2Port.ToString(),
        "--pbm", Spec.PbmPort.ToString(),
        "--replicas", cluster.Replicas.ToString(),
        "--data", DataFolder,
        "--profile", cluster.Profile,
        .. string.Equals(Spec.Host, NodeSpec.Loopback, StringComparison.Ordinal)
            ? (string[])[]
            : ["--set", $"actordist.http.host=\"{Spec.Host}\"", "--set", $"petabridge.cmd.host=\"{Spec.Host}\""],
        .. Spec.ClockSkew is { } skew ? (string[])["--clock-skew", skew] : [],
        .. seeds.SelectMany(seed => (string[])["--seed", seed.Address]),
        .. cluster.Cloud is { } cloud ? (string[])["--set", $"actordist.autoscale.cloud.url=\"{cloud.Http}\""] : [],
        "--set", cluster.UsesPermit ? PreparePermit() : "actordist.node.bootstrap-permit=\"\"",
        .. PrepareTls().Concat(cluster.Settings).Concat(Spec.Settings).SelectMany(setting => (string[])["--set", setting]),
    ];
}

/// <summary>Whether a node's process runs.</summary>
internal enum NodeState
{
    /// <summary>It was never started, or it ended.</summary>
    Ended,

    /// <summary>It runs.</summary>
    Running,

    /// <summary>The process is suspended by SIGSTOP.</summary>
    Paused,
}
