using System.Globalization;
using System.Net;
using System.Text.Json;
using ActorDist.SystemTests.Machines;
using ActorDist.Testing.Release;
using Xunit;

namespace ActorDist.SystemTests.Kubernetes;

/// <summary>Runs deploy/kubernetes/actordist.yaml with stand-ins for all of Kubernetes. Client traffic runs through every step.</summary>
[FullTier]
public sealed class ManifestSpec : KubernetesTest
{
    private StatefulSetModel Set => field ??= new StatefulSetModel(Kubelet);

    [Fact]
    public async Task No_acknowledged_request_is_lost_while_pods_fail_roll_drain_and_scale()
    {
        await FollowAsync("Install");
        await FollowAsync("Install", block: 1);
        var traffic = StartTraffic();
        await traffic.ProgressAsync();

        await DeleteTwoAtOnceAsync();
        await LoseOldestMachineAsync(traffic);
        await TakeSnapshotAsync();
        await RollAsync();
        await RestoreSnapshotAsync();
        await LoseVolumeAsync(traffic);
        await DrainAsync(traffic);
        var retired = await RotateAsync(traffic);
        await ScaleAsync(traffic, retired);
        await traffic.VerifyAsync();

        // The hooks must not wait for each other until the grace period ends.
        await Set.ScaleAsync(0);
    }

    [Fact]
    public async Task A_cluster_of_the_last_release_takes_the_new_manifest_and_image()
    {
        Kubelet.Executable = await BuildReleaseAsync();
        await ShellAsync("actordist init --kubernetes default");
        CreateSecret("actordist", "actordist-cluster/pods.secret");
        await Set.ApplyAsync(ReleasedManifest);
        await AllReadyAsync();
        var traffic = StartTraffic();
        await traffic.ProgressAsync();

        Kubelet.Executable = Machine.Executable;
        await KubectlAsync("kubectl apply -f deploy/kubernetes/actordist.yaml");

        await NamesResolveEverywhereAsync(traffic);
        await DoctorSaysAsync("actordist-0", "3 of 3 replicas are available");
        await traffic.ProgressAsync();
        await traffic.VerifyAsync();
    }

    protected override async Task KubectlAsync(string line)
    {
        switch (line.Split([' ', '='])[1..])
        {
            case ["create", "secret", "generic", var name, "--from-file", var folder, ..]:
                CreateSecret(name, folder);
                break;
            case ["apply", "-f", var manifest]:
                await Set.ApplyAsync(Path.Combine(Home, manifest));
                break;
            case ["scale", "statefulset/actordist", "--replicas", var replicas]:
                await Set.ScaleAsync(int.Parse(replicas, CultureInfo.InvariantCulture));
                break;
            case ["rollout", "restart", "statefulset/actordist"]:
                await Set.RollAsync();
                break;
            case ["rollout", "status", "statefulset/actordist"]:
                await AllReadyAsync();
                break;
            case ["delete", "pod", var name]:
                await Set.ReplaceAsync(Kubelet[name]);
                break;
            case ["delete", "pvc", .. var claims]:
                foreach (var claim in claims.TakeWhile(word => word is not "--wait"))
                    Set.DeleteClaim(claim);
                break;
            default:
                throw new NotSupportedException($"The stand-in does not know '{line}'.");
        }
    }

    private async Task<string> BuildReleaseAsync()
    {
        using var script = Script.Start("scripts/build-version.sh", Home, LastRelease.ToUpgradeFrom());
        var result = await script.EndAsync(TimeSpan.FromMinutes(15));
        Assert.True(result.ExitCode == 0, result.ToString());
        return result.LastLine;
    }

    /// <summary>No budget applies to a deletion, so the hooks alone must make the pods take turns.</summary>
    private async Task DeleteTwoAtOnceAsync()
    {
        await Task.WhenAll(Kubelet.Pods.Skip(1).Select(Set.ReplaceAsync));
        await AllReadyAsync();
    }

    /// <summary>The first pod has bootstrapped the cluster, so it runs the shard coordinator.</summary>
    private async Task LoseOldestMachineAsync(ServiceTraffic traffic)
    {
        await Kubelet.LoseAsync(Kubelet["actordist-0"]);
        await traffic.ProgressAsync();
        var missed = traffic.LastKey;

        var pod = await Set.CreateAsync("actordist-0");
        await WaitAsync(() => pod.IsReady, "the pod is ready at its new address");

        // This route reads each disk, and repairs nothing.
        var copies = (await GetJsonAsync(traffic, pod, $"/v1/registers/{missed}/replicas")).GetProperty("inspections").EnumerateArray();
        Assert.Contains(copies, copy => copy.GetProperty("node").ValueEquals(pod.Name) && copy.GetProperty("exists").GetBoolean());
    }

    private async Task TakeSnapshotAsync()
    {
        var container = Kubelet["actordist-1"].Container;
        await container.PauseAsync(Cancel);
        await ShellAsync($"cp -a '{Kubelet.Volume("data-actordist-1")}' snapshot");
        await container.ResumeAsync(Cancel);
    }

    private async Task RestoreSnapshotAsync()
    {
        await Kubelet.DeleteAsync(Kubelet["actordist-1"]).WaitAsync(Patience, Cancel);
        Set.DeleteClaim("data-actordist-1");
        Directory.Move(Path.Combine(Home, "snapshot"), Kubelet.Volume("data-actordist-1"));

        var pod = await Set.CreateAsync("actordist-1");
        await WaitAsync(() => HasLogged(pod, "actordist cannot start") || pod.WasEverReady, "the copy is refused at its next start too");
        Assert.False(pod.WasEverReady, "An old copy was ready.");
        Assert.True(HasLogged(pod, "is an older copy"));
    }

    private async Task RollAsync()
    {
        await FollowAsync("Upgrade");

        // This pod was restarted first, and has seen the other two stop.
        Assert.False(HasLogged(Kubelet["actordist-2"], "crashed"));
        Assert.False(HasLogged(Kubelet["actordist-2"], "TERMINATED"));
    }

    private async Task LoseVolumeAsync(ServiceTraffic traffic)
    {
        await FollowAsync("Replace a volume");
        await ServesWithoutCountingAsync("actordist-1");
        Assert.False(Set.AllowsEviction);

        // A rolling update would begin like this.
        var last = Kubelet["actordist-2"];
        var restart = Set.ReplaceAsync(last);
        await IsHeldAsync(last, traffic);

        await FollowAsync("Replace a volume", block: 1);
        await restart;
    }

    private async Task DrainAsync(ServiceTraffic traffic)
    {
        await WaitAsync(() => Set.AllowsEviction, "the budget allows an eviction");
        await Kubelet.DeleteAsync(Kubelet["actordist-0"]).WaitAsync(Patience, Cancel);

        // The evicted pod has no machine yet. The majority now includes the refilled volume.
        await traffic.ProgressAsync();
        Assert.False(Set.AllowsEviction);
        await Eventually.HoldsAsync(async () =>
            (await Kubelet["actordist-1"].GetAsync("/may-stop")).Answer.Contains("actordist-0 does not answer", StringComparison.Ordinal));

        await Set.CreateAsync("actordist-0");
        await WaitAsync(() => Set.AllowsEviction, "the budget allows the next eviction");
    }

    /// <returns>The retired token.</returns>
    private async Task<string> RotateAsync(ServiceTraffic traffic)
    {
        var retired = traffic.Token;
        await FollowAsync("Rotate");
        traffic.Token = File.ReadLines(Path.Combine(Home, "actordist-cluster/pods.secret/tokens")).First();
        await FollowAsync("Rotate", block: 1);
        await RejectsAsync(traffic, retired);
        await WaitAsync(() => Kubelet.Pods.All(pod => HasLogged(pod, "certificate of peers was renewed")), "the pods use the renewal");
        return retired;
    }

    private async Task ScaleAsync(ServiceTraffic traffic, string retired)
    {
        await FollowAsync("Add pods");
        await DoctorSaysAsync("actordist-4", "5 of 5 replicas are available");
        await NamesResolveEverywhereAsync(traffic);
        await RejectsAsync(traffic, retired);
        await traffic.ProgressAsync();

        await FollowAsync("Remove pods");
        await DoctorSaysAsync("actordist-0", "3 of 3 replicas are available");
    }

    /// <summary>Each member's advertised host must be its pod's name in every namespace, and must be in its certificate.</summary>
    private async Task NamesResolveEverywhereAsync(ServiceTraffic traffic)
    {
        foreach (var pod in Kubelet.Pods)
        {
            var address = (await GetJsonAsync(traffic, pod, "/cluster/members")).GetProperty("selfNode").GetString()!;
            var host = new Uri(address).Host;
            Assert.Contains(host, Kubelet.PublicNamesOf(pod));
            await Eventually.HoldsAsync(async () => (await traffic.SendAsync(pod, "/metrics", host: host)).Status == HttpStatusCode.OK);
        }

        // Inside a pod, pbm reaches the others by those names.
        var answers = await ExecAsync("actordist-0", "pbm", "--all", "cluster", "leader");
        Assert.All(Kubelet.Pods, pod => Assert.Contains($"[{pod.Name}] akka", answers, StringComparison.Ordinal));
    }

    private async Task RejectsAsync(ServiceTraffic traffic, string token)
    {
        foreach (var pod in Kubelet.Pods)
        {
            await Eventually.HoldsAsync(
                async () => (await traffic.SendAsync(pod, "/v1/registers/old", "x", token: token)).Status == HttpStatusCode.Unauthorized,
                $"{pod.Name} rejects the retired token");
        }
    }

    private static async Task<JsonElement> GetJsonAsync(ServiceTraffic traffic, Pod pod, string path)
    {
        var answer = (Status: HttpStatusCode.Continue, Body: "");
        await Eventually.HoldsAsync(
            async () => (answer = await traffic.SendAsync(pod, path)).Status == HttpStatusCode.OK, () => $"{path}: {answer}");
        return JsonElement.Parse(answer.Body);
    }

    private Task AllReadyAsync() => WaitAsync(() => Kubelet.Pods.Count(pod => pod.IsReady) == Set.Replicas, "all pods are ready");

    private void CreateSecret(string name, string folder)
    {
        var files = new DirectoryInfo(Path.Combine(Home, folder)).GetFiles();
        Kubelet.Project(name, files.ToDictionary(file => file.Name, file => File.ReadAllBytes(file.FullName), StringComparer.Ordinal));
    }
}
