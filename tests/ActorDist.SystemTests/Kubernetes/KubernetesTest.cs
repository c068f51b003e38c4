using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;
using ActorDist.Testing.Release;
using Xunit;

namespace ActorDist.SystemTests.Kubernetes;

/// <summary>Follows the Kubernetes page in a folder that has a copy of deploy/kubernetes.</summary>
public abstract class KubernetesTest : IAsyncLifetime
{
    public const string Page = "docs/operate/kubernetes.md";

    /// <summary>The limit for any one step. Five nodes can take long to start on a busy machine.</summary>
    internal static readonly TimeSpan Patience = TimeSpan.FromMinutes(4);

    private readonly Stack<IAsyncDisposable> _owned = new();

    protected static CancellationToken Cancel => TestContext.Current.CancellationToken;

    protected static string ReleasedManifest { get; } =
        Path.Combine(Script.Root, $"tests/ActorDist.SystemTests/Kubernetes/released-by-{LastRelease.Commit}.yaml");

    protected string Home { get; } = Directory.CreateTempSubdirectory("actordist-kubernetes-").FullName;

    private protected PodNetwork Network { get; private set; } = null!;

    private protected Kubelet Kubelet { get; private set; } = null!;

    public async ValueTask InitializeAsync()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux() && Environment.IsPrivilegedProcess, "Network namespaces require root on Linux.");
        try
        {
            Network = Own(await PodNetwork.CreateAsync());
        }
        catch (ClusterException e)
        {
            Assert.Skip($"Network namespaces are not available. Run ./scripts/dev/install-test-tools.sh. {e.Message}");
        }

        Kubelet = Own(new Kubelet(Home, Network));
        await ShellAsync($"mkdir deploy && cp -r '{Script.Root}/deploy/kubernetes' deploy");
    }

    public async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        var failures = new List<Exception>();
        while (_owned.TryPop(out var owned))
        {
            if (await Record.ExceptionAsync(() => owned.DisposeAsync().AsTask()) is { } failure)
                failures.Add(failure);
        }

        NodeLogs.KeepAndDelete(Home);
        Assert.Empty(failures);
    }

    /// <summary>Disposes something after the test, before everything that was registered earlier.</summary>
    protected T Own<T>(T resource)
        where T : IAsyncDisposable
    {
        _owned.Push(resource);
        return resource;
    }

    /// <summary>Runs a line that starts with <c>kubectl</c>, other than <c>kubectl exec</c>.</summary>
    protected abstract Task KubectlAsync(string line);

    /// <summary>Runs one code block under a heading of the page.</summary>
    protected async Task FollowAsync(string heading, int block = 0)
    {
        var page = await File.ReadAllTextAsync(Path.Combine(Script.Root, Page), Cancel);
        var section = page.Split($"\n## {heading}\n")[1].Split("\n## ")[0];
        foreach (var line in section.Split("```sh\n")[block + 1].Split("\n```")[0].Split('\n'))
        {
            TestContext.Current.TestOutputHelper?.WriteLine($"{DateTime.UtcNow:HH:mm:ss} {line}");
            await (line.Split(' ') switch
            {
                ["kubectl", "exec", var pod, "--", "pbm", "cluster", "doctor"] => DoctorSaysAsync(pod, "3 of 3 replicas are available"),
                ["kubectl", "exec", var pod, "--", .. var command] => ExecAsync(pod, command),
                ["kubectl", ..] => KubectlAsync(line),
                _ => ShellAsync(line),
            });
        }
    }

    /// <summary>Runs shell commands in the hub of the network.</summary>
    protected async Task<string> ShellAsync(string commands)
    {
        using var bound = CancellationTokenSource.CreateLinkedTokenSource(Cancel);
        bound.CancelAfter(2 * Patience);
        var script = $$"""
            cd '{{Home}}'
            export HOME='{{Home}}' KUBECONFIG='{{Home}}/kubeconfig'
            actordist() { '{{Kubelet.Executable}}' "$@"; }
            kubectl() { timeout {{Patience.TotalSeconds}} kubectl "$@"; }
            {{commands}}
            """;
        return await Tool.RunAsync(bound.Token, [.. Network.InHub, "bash", "-eo", "pipefail", "-c", script]);
    }

    protected async Task<string> ExecAsync(string pod, params string[] command)
    {
        var result = await Kubelet[pod].Container.ExecAsync([.. command, "--timeout", "150"]);
        Assert.True(result.ExitCode == 0, $"{string.Join(' ', command)}: {result}");
        return result.Output;
    }

    /// <summary>Ignores the doctor's exit code, which also depends on the disk of the machine that runs the test.</summary>
    protected async Task DoctorSaysAsync(string pod, string text)
    {
        Script.Result? last = null;
        await Eventually.HoldsAsync(
            async () =>
            {
                last = await Kubelet[pod].Container.ExecAsync(["pbm", "cluster", "doctor"]);
                return last.Output.Contains(text, StringComparison.Ordinal);
            },
            () => $"the doctor says '{text}': {last}",
            Patience);
    }

    protected Task WaitAsync(Func<bool> condition, string what) => Eventually.HoldsAsync(condition, () => $"{what}\n{Kubelet}", Patience);

    private protected static bool HasLogged(Pod pod, string text) =>
        pod.Container.LogTail(100_000).Any(line => line.Contains(text, StringComparison.Ordinal));

    private protected ServiceTraffic StartTraffic()
    {
        var authority = Path.Combine(Home, "actordist-cluster/authority");
        var token = File.ReadLines(Path.Combine(authority, "tokens")).First();
        return Own(new ServiceTraffic(Kubelet, Network.CreateClient(Path.Combine(authority, "authority.pem")), token));
    }

    /// <summary>Waits until the pod on an empty volume could serve. It must not be ready.</summary>
    private protected async Task ServesWithoutCountingAsync(string name)
    {
        await WaitAsync(
            () => Kubelet.Pods.Any(pod => string.Equals(pod.Name, name, StringComparison.Ordinal)
                && pod.LastReadiness.Contains($"replicas replace -o {name}", StringComparison.Ordinal)),
            $"{name} reports its new disk");
        var empty = Kubelet[name];
        await Eventually.HoldsAsync(async () => (await empty.GetAsync("/ready")).Passes, $"{name} can serve", Patience);

        // Wait for three more readiness probes. The first may have started before /ready passed. The result of the second is certain
        // to be recorded only once the third has started.
        var probes = empty.ReadinessProbes + 3;
        await WaitAsync(() => empty.ReadinessProbes >= probes, $"{name} is probed again");
        Assert.False(empty.WasEverReady, $"{name} was ready on an empty volume.");
    }

    /// <summary>A deleted pod must keep running, and so keep the cluster writable, for longer than it takes to stop.</summary>
    private protected async Task IsHeldAsync(Pod pod, ServiceTraffic traffic)
    {
        await WaitAsync(() => HasLogged(pod, "may not stop yet") || pod.Container.State == NodeState.Ended, $"{pod.Name} is deleted");
        Assert.Equal(NodeState.Running, pod.Container.State);
        await traffic.ProgressAsync(rounds: 30);
        Assert.True((await pod.GetAsync("/alive")).Passes, $"{pod.Name} has stopped.");
    }
}
