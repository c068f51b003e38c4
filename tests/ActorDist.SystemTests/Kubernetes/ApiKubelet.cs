using System.Net;
using System.Text;
using System.Text.Json;
using k8s;
using k8s.Models;

namespace ActorDist.SystemTests.Kubernetes;

/// <summary>Connects the <see cref="Kubelet"/> to a real API server. It runs the pods of one namespace, and reports their status.</summary>
internal sealed class ApiKubelet(ControlPlane plane, Kubelet kubelet) : IAsyncDisposable
{
    private const string Namespace = "/api/v1/namespaces/default";
    private const string Machine = "machine";

    private readonly CancellationTokenSource _stop = new();
    private readonly Dictionary<string, Pod> _started = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Task> _terminations = new(StringComparer.Ordinal);
    private Task _syncing = Task.CompletedTask;

    public async Task StartAsync()
    {
        await SendAsync(HttpMethod.Post, "/api/v1/nodes", new { metadata = new { name = Machine } });
        _syncing = SyncAsync();
    }

    /// <summary>Asks whether a pod could be evicted, as <c>kubectl drain --dry-run=server</c> does.</summary>
    public async Task<HttpStatusCode> TryEvictionAsync(string pod)
    {
        var eviction = new { apiVersion = "policy/v1", kind = "Eviction", metadata = new { name = pod } };
        using var body = new StringContent(JsonSerializer.Serialize(eviction), Encoding.UTF8, "application/json");
        using var response = await plane.Api.PostAsync($"{Namespace}/pods/{pod}/eviction?dryRun=All", body, _stop.Token);
        return response.StatusCode;
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _syncing;
        _stop.Dispose();
    }

    private async Task SyncAsync()
    {
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(500));
        await using var stop = _stop.Token.Register(timer.Dispose);
        while (await timer.WaitForNextTickAsync(CancellationToken.None))
        {
            var pods = await GetAsync<V1PodList>("pods");
            foreach (var secret in (await GetAsync<V1SecretList>("secrets")).Items)
                kubelet.Project(secret.Metadata.Name, secret.Data);
            foreach (var pod in pods.Items)
                await SyncAsync(pod);
        }
    }

    private async Task SyncAsync(V1Pod spec)
    {
        var uid = spec.Metadata.Uid;
        var path = $"{Namespace}/pods/{spec.Metadata.Name}";
        if (!_started.TryGetValue(uid, out var pod))
        {
            await TryStartAsync(spec, path);
        }
        else if (spec.Metadata.DeletionTimestamp is null)
        {
            await ReportAsync(spec, pod, path);
        }
        else if (!_terminations.TryGetValue(uid, out var termination))
        {
            _terminations[uid] = kubelet.DeleteAsync(pod);
        }
        else if (termination.IsCompleted)
        {
            await termination;
            await SendAsync(HttpMethod.Delete, path, new { gracePeriodSeconds = 0, preconditions = new { uid } });
        }
    }

    /// <summary>Like the scheduler, waits until the pod's claims exist. A new claim of the same name is a new volume.</summary>
    private async Task TryStartAsync(V1Pod spec, string path)
    {
        var volumes = (await GetAsync<V1PersistentVolumeClaimList>("persistentvolumeclaims")).Items
            .Where(claim => claim.Metadata.DeletionTimestamp is null)
            .ToDictionary(claim => claim.Metadata.Name, claim => claim.Metadata.Uid, StringComparer.Ordinal);
        var claims = spec.Spec.Volumes.Select(volume => volume.PersistentVolumeClaim?.ClaimName).OfType<string>();
        if (!claims.All(volumes.ContainsKey))
            return;

        var binding = new { metadata = new { name = spec.Metadata.Name }, target = new { name = Machine } };
        await SendAsync(HttpMethod.Post, $"{path}/binding", binding);
        await ProjectAccountAsync(spec);
        _started[spec.Metadata.Uid] = await kubelet.StartAsync(spec, volume => volume switch
        {
            { Secret: { } secret } => secret.SecretName,
            { PersistentVolumeClaim: { } claim } => volumes[claim.ClaimName],
            _ => spec.Metadata.Uid,
        });
    }

    private async Task ProjectAccountAsync(V1Pod spec)
    {
        var account = $"{Namespace}/serviceaccounts/{spec.Spec.ServiceAccountName}";
        var answer = await SendAsync(HttpMethod.Post, $"{account}/token", new { spec = new { } });
        var token = JsonElement.Parse(answer).GetProperty("status").GetProperty("token").GetString()!;
        kubelet.Project(spec.Metadata.Uid, new Dictionary<string, byte[]>(StringComparer.Ordinal)
        {
            ["token"] = Encoding.UTF8.GetBytes(token),
            ["namespace"] = Encoding.UTF8.GetBytes(spec.Metadata.NamespaceProperty),
            ["ca.crt"] = await File.ReadAllBytesAsync(plane.Authority, CancellationToken.None),
        });
    }

    private async Task ReportAsync(V1Pod spec, Pod pod, string path)
    {
        var ready = pod.IsReady ? "True" : "False";
        var reported = spec.Status.Conditions?.FirstOrDefault(condition => condition.Type is "Ready")?.Status;
        if (string.Equals(ready, reported, StringComparison.Ordinal))
            return;

        var conditions = new[] { new { type = "Ready", status = ready, lastTransitionTime = $"{DateTime.UtcNow:s}Z" } };
        var status = new { phase = "Running", podIP = pod.Sandbox.Address, conditions };
        await SendAsync(HttpMethod.Patch, $"{path}/status", new { status });
    }

    private async Task<T> GetAsync<T>(string resource) =>
        KubernetesJson.Deserialize<T>(await plane.Api.GetStringAsync($"{Namespace}/{resource}", CancellationToken.None));

    private async Task<string> SendAsync(HttpMethod method, string path, object body)
    {
        var type = method == HttpMethod.Patch ? "application/merge-patch+json" : "application/json";
        using var request = new HttpRequestMessage(method, path);
        request.Content = new StringContent(JsonSerializer.Serialize(body), Encoding.UTF8, type);
        using var response = await plane.Api.SendAsync(request, CancellationToken.None);
        var answer = await response.Content.ReadAsStringAsync(CancellationToken.None);
        return response.IsSuccessStatusCode ? answer : throw new HttpRequestException($"{method} {path}: {answer}");
    }
}
