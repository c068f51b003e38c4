using System.Net;
using System.Text.Json;
using Xunit;

namespace ActorDist.SystemTests.Kubernetes;

/// <summary>
/// Runs between a pod's hook and its SIGTERM. A new write must reach a majority of the disks, counting only pods that vote at that moment
/// and that no hook has released. Traffic alone would retry its way through a short loss of the majority.
/// </summary>
internal sealed class MajorityCheck(Kubelet kubelet, ServiceTraffic traffic)
{
    public async Task RunAsync(Pod stopping)
    {
        var remaining = kubelet.Pods.Where(pod => !pod.IsReleased).ToList();
        var voters = (await Task.WhenAll(remaining.Select(AsVoterAsync))).OfType<Voter>().ToList();
        var failure = $"Stopping {stopping.Name} takes the majority. Remaining: {string.Join(", ", voters.Select(each => each.Pod.Name))}";
        Assert.True(voters.Count > 0, failure);
        var majority = (voters[0].Replicas / 2) + 1;
        Assert.True(voters.Count >= majority, failure);

        var entry = voters[0].Pod;
        var register = $"/v1/registers/without-{stopping.Sandbox.Link}";
        await Eventually.HoldsAsync(
            async () => (await traffic.SendAsync(entry, register, "x")).Status == HttpStatusCode.NoContent, failure);
        await Eventually.HoldsAsync(
            async () =>
            {
                var holders = await HoldersAsync(entry, register);
                return voters.Count(voter => holders.Contains(voter.Pod.Name)) >= majority;
            },
            failure);
    }

    /// <summary>Asks only once, because a retry would give a starting pod time to begin voting.</summary>
    private async Task<Voter?> AsVoterAsync(Pod pod)
    {
        var answer = await traffic.SendAsync(pod, "/v1/replicas", timeout: Eventually.Patience);
        if (answer.Status != HttpStatusCode.OK)
            return null;
        var view = JsonElement.Parse(answer.Body);
        var isWaiting = view.TryGetProperty("waitingFor", out var reason) && reason.ValueKind == JsonValueKind.String;
        return isWaiting ? null : new Voter(pod, view.GetProperty("replicas").GetArrayLength());
    }

    /// <summary>The pods whose disks have the register.</summary>
    private async Task<List<string>> HoldersAsync(Pod entry, string register)
    {
        var answer = await traffic.SendAsync(entry, $"{register}/replicas");
        if (answer.Status != HttpStatusCode.OK)
            return [];
        var copies = JsonElement.Parse(answer.Body).GetProperty("inspections").EnumerateArray();
        return [.. copies.Where(copy => copy.GetProperty("exists").GetBoolean()).Select(copy => copy.GetProperty("node").GetString()!)];
    }

    private sealed record Voter(Pod Pod, int Replicas);
}
