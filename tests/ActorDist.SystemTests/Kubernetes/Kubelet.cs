using System.Collections.Concurrent;
using System.Text;
using ActorDist.SystemTests.Machines;
using ActorDist.Testbed.Processes;
using k8s.Models;

namespace ActorDist.SystemTests.Kubernetes;

/// <summary>Stands in for the kubelets and the DNS of a Kubernetes cluster. It keeps the volumes, and starts and stops pods.</summary>
internal sealed class Kubelet(string home, PodNetwork network) : IAsyncDisposable
{
    /// <summary>The hosts file is overwritten at one length, so that a lookup never finds it truncated.</summary>
    private const int HostsLength = 4000;

    /// <summary>A pod's address outlives its container for a moment, and refuses connections as that of a crashed node does.</summary>
    private static readonly TimeSpan TeardownTime = TimeSpan.FromSeconds(1);

    private readonly ConcurrentDictionary<string, Pod> _pods = new(StringComparer.Ordinal);
    private readonly HttpClient _probes = network.CreateClient(authority: null);
    private readonly string _hosts = Path.Combine(home, "hosts");
    private readonly Lock _publishing = new();

    public IReadOnlyList<Pod> Pods => [.. _pods.Values.OrderBy(pod => pod.Name, StringComparer.Ordinal)];

    /// <summary>The node's executable in the pods that start from now on. Its folder stands in for the image.</summary>
    public string Executable { get; set; } = Machine.Executable;

    /// <summary>A check that runs for each deleted pod, after its hook and before SIGTERM.</summary>
    public Func<Pod, Task>? BeforeSignal { get; set; }

    public Pod this[string name] => _pods[name];

    /// <summary>The names of a pod that resolve from every namespace.</summary>
    public static string[] PublicNamesOf(Pod pod)
    {
        var name = $"{pod.Spec.Spec.Hostname}.{pod.Spec.Spec.Subdomain}.{pod.Spec.Metadata.NamespaceProperty}";
        return [name, $"{name}.svc", $"{name}.svc.cluster.local"];
    }

    /// <summary>The folder of a secret or another volume.</summary>
    public string Volume(string name) => Path.Combine(home, "volumes", name);

    /// <summary>Makes these files the content of a volume, also for the pods that have mounted it.</summary>
    public void Project(string volume, IDictionary<string, byte[]> files)
    {
        var folder = Directory.CreateDirectory(Volume(volume)).FullName;
        foreach (var (name, content) in files)
        {
            var file = Path.Combine(folder, name);
            if (File.Exists(file) && File.ReadAllBytes(file).SequenceEqual(content))
                continue;
            File.WriteAllBytes($"{folder}.new", content);
            File.Move($"{folder}.new", file, overwrite: true);
        }

        foreach (var file in Directory.GetFiles(folder).Where(file => !files.ContainsKey(Path.GetFileName(file))))
            File.Delete(file);
    }

    /// <summary>Starts a pod at a new address.</summary>
    /// <param name="spec">The pod.</param>
    /// <param name="nameOf">Returns the name for <see cref="Volume"/> of each of its volumes. A claim starts empty.</param>
    public async Task<Pod> StartAsync(V1Pod spec, Func<V1Volume, string> nameOf)
    {
        var volumes = spec.Spec.Volumes.ToDictionary(volume => volume.Name, volume => Volume(nameOf(volume)), StringComparer.Ordinal);
        var group = $"{spec.Spec.SecurityContext.FsGroup}";
        foreach (var claim in spec.Spec.Volumes.Where(volume => volume.PersistentVolumeClaim is not null))
            await Tool.RunAsync(CancellationToken.None, "install", "-d", "-g", group, "-m", "2775", volumes[claim.Name]);

        var sandbox = await network.AddAsync();
        var folder = Path.Combine(home, "pods", $"{spec.Metadata.Name}-{sandbox.Link}");
        var pod = new Pod(spec, sandbox, new Container(folder, spec, sandbox, new PodFiles(Executable, _hosts, volumes)), _probes);
        _pods[pod.Name] = pod;
        PublishNames();
        pod.Start();
        return pod;
    }

    /// <summary>Stops a pod gracefully.</summary>
    public async Task DeleteAsync(Pod pod)
    {
        await pod.TerminateAsync(BeforeSignal);
        await Task.Delay(TeardownTime);
        await LoseAsync(pod);
    }

    /// <summary>Ends a pod as the loss of its machine does: its peers hear nothing more, not even a closed connection.</summary>
    public async Task LoseAsync(Pod pod)
    {
        if (!_pods.TryRemove(KeyValuePair.Create(pod.Name, pod)))
            return;
        await network.RemoveAsync(pod.Sandbox);
        await pod.DisposeAsync();
        PublishNames();
    }

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(Pods.Select(LoseAsync));
        _probes.Dispose();
    }

    public override string ToString() => string.Join('\n', Pods);

    /// <summary>Lists every pod, as a headless service with publishNotReadyAddresses does.</summary>
    private void PublishNames()
    {
        lock (_publishing)
        {
            List<string> lines = ["127.0.0.1 localhost"];
            foreach (var pod in Pods)
            {
                var service = pod.Spec.Spec.Subdomain;
                lines.Add($"{pod.Sandbox.Address} {pod.Name}.{service} {string.Join(' ', PublicNamesOf(pod))}");
                lines.Add($"{pod.Sandbox.Address} {service}");
            }

            using var file = File.OpenHandle(_hosts, FileMode.OpenOrCreate, FileAccess.Write, FileShare.ReadWrite);
            RandomAccess.Write(file, Encoding.ASCII.GetBytes(string.Join('\n', lines).PadRight(HostsLength, '\n')), fileOffset: 0);
        }
    }
}
