using ActorDist.Harness.Clients;

namespace ActorDist.Harness.Requests;

/// <summary>Generates a demo's scaling requests deterministically from a seed.</summary>
internal static class Workload
{
    private const int MaxChange = 2;
    private const int RequestsPerGroup = 200;
    private static readonly string[] Groups = ["web", "api", "jobs", "cache"];

    /// <summary>Requests with IDs of their own, spread over a few groups. All add servers, so any of them can come first.</summary>
    public static IReadOnlyList<ScalingRequest> Of(int seed, int requests)
    {
        var random = new Random(seed);
        return
        [
            .. Enumerable.Range(1, requests).Select(i => new ScalingRequest(
                $"demo-{seed}-{i:D6}",
                Groups[random.Next(Groups.Length)],
                random.Next(1, MaxChange + 1))),
        ];
    }

    /// <summary>
    /// Endless requests for an <see cref="Auditor"/>. Each adds one or two servers, so two repeats never cancel, and the cloud has no
    /// reason to delete a server. New groups take over early enough that even twice the requests would not reach the size limit.
    /// </summary>
    /// <param name="seed">Names the requests and the groups. Use it once per cluster.</param>
    /// <param name="groups">The number of groups in use at a time. Each takes two concurrent requests.</param>
    public static IEnumerable<ScalingRequest> Audited(int seed, int groups) =>
        Enumerable.Range(0, int.MaxValue).Select(index => Audited(seed, groups, index));

    /// <summary>One request of <see cref="Audited(int, int)"/>.</summary>
    public static ScalingRequest Audited(int seed, int groups, int index) => new(
        $"demo-{seed}-{index + 1:D6}",
        $"audit-{seed}/pool-{(index / (groups * RequestsPerGroup) * groups) + (index / 2 % groups) + 1}",
        1 + (index % 2));

    /// <summary>The same ID with another body, which must be refused once the ID is taken.</summary>
    public static ScalingRequest WithOtherBody(ScalingRequest request) => request with { Change = request.Change + MaxChange + MaxChange };
}
