using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Quorum.Actors;
using ActorDist.Cluster.Replicas;
using ActorDist.Core.Quorum;
using ActorDist.Core.Quorum.Placing;
using Akka.Actor;
using static ActorDist.Cluster.Quorum.Reports.QuorumReportProtocol;

namespace ActorDist.Cluster.Quorum.Reports;

/// <summary>Implements quorum store administration by querying each node's reporter.</summary>
internal sealed class QuorumAdministration(
    ActorSystem system, QuorumActors actors, QuorumSettings settings, NodeDirectory directory) : IQuorumReplicas
{
    /// <summary>How long to wait for a node's repair. A slower node is omitted from the result, but its repair continues.</summary>
    private static readonly TimeSpan RepairTimeout = TimeSpan.FromMinutes(2);

    private readonly NodeSurvey _survey = new(system, QuorumReporter.Name);

    /// <inheritdoc/>
    public ReplicaRing Ring => actors.Ring;

    /// <inheritdoc/>
    public string? WaitingFor => actors.WaitingFor;

    /// <inheritdoc/>
    public IReadOnlyList<QuorumPlace> PreferenceList(QuorumKey key)
    {
        var n = settings.Buckets.Of(key).N;
        return [.. Ring.PreferenceList(key).Select((member, index) => new QuorumPlace(member.Name, index < n, actors.IsReachable(member.Id)))];
    }

    /// <inheritdoc/>
    public async Task<IReadOnlyList<QuorumReport>> SurveyAsync()
    {
        var reports = await _survey.AskAsync<Report>(directory.Nodes, AskReport.Instance);
        return [.. reports.Select(report => report.Content).OrderBy(report => report.Node, StringComparer.Ordinal)];
    }

    /// <inheritdoc/>
    public async Task<IReadOnlyList<QuorumInspection>> InspectAsync(QuorumKey key)
    {
        var inspections = await _survey.AskAsync<Inspection>(Replicas(), new Inspect(key));
        return [.. inspections.Select(inspection => inspection.Content).OrderBy(inspection => inspection.Node, StringComparer.Ordinal)];
    }

    /// <inheritdoc/>
    public async Task<IReadOnlyList<QuorumRepair>> RepairAsync()
    {
        var repairs = await _survey.AskAsync<Repaired>(Replicas(), Repair.Instance, RepairTimeout);
        return [.. repairs.Select(repair => repair.Content).OrderBy(repair => repair.Node, StringComparer.Ordinal)];
    }

    private IEnumerable<NodeDescription> Replicas() =>
        ReplicaNodes.ByDisk(directory.Nodes).Where(node => Ring.IndexOf(node.Key) >= 0).Select(node => node.Value);
}
