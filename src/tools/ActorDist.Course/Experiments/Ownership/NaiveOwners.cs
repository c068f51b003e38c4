using System.Security.Cryptography;
using System.Text;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Runs;
using ActorDist.Verification.Workloads.Effects;

namespace ActorDist.Course.Experiments.Ownership;

/// <summary>
/// A deliberately unsafe design for comparison. It hashes each request to a reachable member, which deduplicates only in its own memory.
/// </summary>
internal sealed class NaiveOwners(RunRecorder run)
{
    private readonly HashSet<(string Owner, string RequestId)> _memory = [];
    private readonly List<Effect> _effects = [];

    /// <summary>The executions so far.</summary>
    public IReadOnlyList<Effect> Effects => _effects;

    /// <summary>Executes a request on the owner chosen by one node's membership view, unless that owner already did.</summary>
    public void Submit(ScalingRequest request, MembersView view)
    {
        var owner = view.Members.Where(member => member.IsUp && !view.Suspects(member.Name)).MaxBy(member => Rank(member.Name, request.RequestId))!.Name;
        if (_memory.Add((owner, request.RequestId)))
            _effects.Add(new Effect(request.RequestId, run.Now, $"{request.GroupId} changed by {request.Change} at {owner}"));
    }

    private static ulong Rank(string member, string requestId) =>
        BitConverter.ToUInt64(SHA256.HashData(Encoding.UTF8.GetBytes($"{member} {requestId}")));
}
