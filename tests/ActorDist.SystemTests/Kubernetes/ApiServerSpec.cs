using System.Net;
using Xunit;

namespace ActorDist.SystemTests.Kubernetes;

/// <summary>Runs the manifest with the real kubectl, API server and controllers. The kubelet, scheduler and DNS are stand-ins.</summary>
[FullTier]
public sealed class ApiServerSpec : KubernetesTest
{
    [Fact]
    public async Task Pods_discover_each_other_by_the_api_and_neither_an_eviction_nor_an_update_takes_the_majority()
    {
        var api = await StartKubernetesAsync();
        await AcceptsUpgradeAsync();
        await UseDiscoveryByApiAsync();
        await FollowAsync("Install");
        await FollowAsync("Install", block: 1);
        Assert.True(HasLogged(Kubelet["actordist-0"], "Looking for the cluster at kubernetes:actordist"));
        var traffic = StartTraffic();
        await EvictionGetsAsync(api, HttpStatusCode.Created);

        await FollowAsync("Replace a volume");
        await ServesWithoutCountingAsync("actordist-1");
        await EvictionGetsAsync(api, HttpStatusCode.TooManyRequests);

        var before = Kubelet.Pods;
        await KubectlAsync("kubectl rollout restart statefulset/actordist");
        await IsHeldAsync(before[2], traffic);
        await FollowAsync("Replace a volume", block: 1);

        Assert.Empty(Kubelet.Pods.Intersect(before));
        await EvictionGetsAsync(api, HttpStatusCode.Created);
        await traffic.VerifyAsync();
    }

    protected override Task KubectlAsync(string line) => ShellAsync(line);

    private static Task EvictionGetsAsync(ApiKubelet api, HttpStatusCode status) =>
        Eventually.HoldsAsync(async () => await api.TryEvictionAsync("actordist-0") == status, $"an eviction gets {status}", Patience);

    private async Task<ApiKubelet> StartKubernetesAsync()
    {
        var folders = (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator);
        var missing = ControlPlane.Programs.Where(program => !folders.Any(folder => File.Exists(Path.Combine(folder, program)))).ToList();
        Assert.SkipWhen(
            missing.Count > 0,
            $"Not on the PATH: {string.Join(", ", missing)}. conda-forge has them in etcd, kubernetes-server and kubernetes-client.");

        var plane = Own(new ControlPlane(Home, Network));
        await plane.StartAsync(Cancel);
        var api = Own(new ApiKubelet(plane, Kubelet));
        await api.StartAsync();
        await KubectlAsync("kubectl label namespace default pod-security.kubernetes.io/enforce=restricted");
        return api;
    }

    /// <summary>Some fields of a StatefulSet cannot change. No pod runs in this namespace.</summary>
    private Task<string> AcceptsUpgradeAsync() => ShellAsync($"""
        kubectl create namespace released
        kubectl apply -n released -f '{ReleasedManifest}'
        kubectl apply -n released -f deploy/kubernetes/actordist.yaml
        """);

    /// <summary>Makes the two edits that discovery-by-api.yaml asks for.</summary>
    private Task<string> UseDiscoveryByApiAsync() => ShellAsync("""
        cd deploy/kubernetes
        sed -i 's/dns:actordist/kubernetes:actordist/; s/^      containers:/      serviceAccountName: actordist\n&/' actordist.yaml
        kubectl apply -f discovery-by-api.yaml
        """);
}
