using System.Globalization;
using k8s;
using k8s.Models;
using Xunit;

namespace ActorDist.SystemTests.Kubernetes;

/// <summary>
/// Does with a manifest what the controllers of Kubernetes would do, for machines without them. <see cref="ApiServerSpec"/> checks its
/// two assumptions: an eviction requires all other pods to be ready, and a rolling update does not.
/// </summary>
internal sealed class StatefulSetModel(Kubelet kubelet)
{
    private V1StatefulSet _set = new();
    private V1PodDisruptionBudget _budget = new();

    public int Replicas { get; private set; }

    /// <summary>Whether the disruption budget allows evicting a ready pod.</summary>
    public bool AllowsEviction => Replicas - kubelet.Pods.Count(pod => pod.IsReady) < MaxUnavailable;

    private int MaxUnavailable => int.Parse(_budget.Spec.MaxUnavailable.Value, CultureInfo.InvariantCulture);

    public async Task ApplyAsync(string manifest)
    {
        var resources = KubernetesYaml.LoadAllFromString(await File.ReadAllTextAsync(manifest, TestContext.Current.CancellationToken));
        _set = resources.OfType<V1StatefulSet>().Single();
        _budget = resources.OfType<V1PodDisruptionBudget>().Single();
        Assert.Equal("Parallel", _set.Spec.PodManagementPolicy);
        if (Replicas == 0)
            await ScaleAsync(_set.Spec.Replicas!.Value);
        else
            await RollAsync();
    }

    public async Task ScaleAsync(int replicas)
    {
        var before = Replicas;
        Replicas = replicas;
        await Task.WhenAll(kubelet.Pods.Skip(replicas).Select(kubelet.DeleteAsync)).WaitAsync(KubernetesTest.Patience);
        for (var ordinal = before; ordinal < replicas; ordinal++)
            await CreateAsync($"{_set.Metadata.Name}-{ordinal}");
    }

    /// <summary>Replaces each pod from the last to the first, as soon as the one before it is ready.</summary>
    public async Task RollAsync()
    {
        Assert.Equal("RollingUpdate", _set.Spec.UpdateStrategy.Type);

        // Otherwise the real controller recreates a deleted pod from the old template.
        Assert.Equal(0, _set.Spec.UpdateStrategy.RollingUpdate?.Partition);
        foreach (var old in kubelet.Pods.Reverse())
        {
            var pod = await ReplaceAsync(old);
            Assert.Equal((old.Name, (int?)0), (old.Name, old.Container.ExitCode));
            await Eventually.HoldsAsync(() => pod.IsReady, pod.ToString, KubernetesTest.Patience);
        }
    }

    public async Task<Pod> ReplaceAsync(Pod pod)
    {
        await kubelet.DeleteAsync(pod).WaitAsync(KubernetesTest.Patience);
        return await CreateAsync(pod.Name);
    }

    public Task<Pod> CreateAsync(string name)
    {
        var spec = KubernetesJson.Deserialize<V1PodSpec>(KubernetesJson.Serialize(_set.Spec.Template.Spec));
        spec.Hostname = name;
        spec.Subdomain = _set.Spec.ServiceName;
        foreach (var claim in _set.Spec.VolumeClaimTemplates.Select(template => template.Metadata.Name))
            spec.Volumes.Add(new V1Volume { Name = claim, PersistentVolumeClaim = new() { ClaimName = ClaimOf(claim, name) } });

        var pod = new V1Pod { Metadata = new() { Name = name, NamespaceProperty = "default" }, Spec = spec };
        return kubelet.StartAsync(pod, volume => volume.Secret?.SecretName ?? volume.PersistentVolumeClaim.ClaimName);
    }

    /// <summary>Gives the next pod that uses a claim an empty volume.</summary>
    public void DeleteClaim(string claim)
    {
        Assert.True(Directory.Exists(kubelet.Volume(claim)), $"There is no claim {claim}.");
        Directory.Move(kubelet.Volume(claim), kubelet.Volume($"deleted-{Guid.NewGuid():N}"));
    }

    private static string ClaimOf(string template, string pod) => $"{template}-{pod}";
}
