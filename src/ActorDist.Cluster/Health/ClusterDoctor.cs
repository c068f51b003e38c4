using ActorDist.Cluster.Clocks;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Quorum;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Reports;
using ActorDist.Cluster.Replicas;
using Akka.Actor;

namespace ActorDist.Cluster.Health;

/// <summary>Collects the input of <see cref="ClusterChecks"/>. It asks each node directly, so it works without a quorum.</summary>
internal sealed class ClusterDoctor(
    ActorSystem system, NodeDirectory directory, IReplicas replicas, IQuorumReplicas quorum, QuorumSettings settings, NodeClock clock)
{
    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(5);
    private readonly NodeSurvey _survey = new(system, HealthReporter.Name);

    public async Task<Diagnosis> DiagnoseAsync()
    {
        var hints = quorum.SurveyAsync();
        var nodes = await Task.WhenAll(ReplicaNodes.ByDisk(directory.Nodes).Values
            .OrderBy(node => node.Name, StringComparer.Ordinal).Select(ExamineAsync));
        List<HealthFinding> findings =
        [
            .. ClusterChecks.Of(nodes, replicas.View.Configuration, quorum.Ring.Members, settings.Buckets[""], settings.MaxClockSkew),
            .. (await hints).Select(report => NodeChecks.Hints(report.Hints.Values.Sum(), settings.MaxHints) with { Node = report.Node })
                .Where(each => each.Status != HealthStatus.Ok),
        ];

        // A check passes on a node only if all of its parts do.
        var failed = findings.Where(each => each.Status != HealthStatus.Ok).Select(each => (each.Check, each.Node)).ToHashSet();
        findings.RemoveAll(each => each.Status == HealthStatus.Ok && failed.Contains((each.Check, each.Node)));
        return new Diagnosis(findings.Max(each => each.Status), [.. findings.Distinct()]);
    }

    private async Task<ExaminedNode> ExamineAsync(NodeDescription node)
    {
        // Every version answers Identify. An older node has no reporter, and could not decode the question.
        var identity = await _survey.AskAsync<ActorIdentity>(node, new Identify(node.Name), AnswerTimeout);
        if (identity?.Subject is null)
        {
            // Akka also answers "no such actor" on behalf of a dead node, so only a real reply shows that the node runs.
            var answers = identity is not null && await new NodeSurvey(system, ReplicaReporter.Name)
                .AskAsync<ReplicaProtocol.Report>(node, ReplicaProtocol.AskReport.Instance, AnswerTimeout) is not null;
            return new ExaminedNode(node.Name, ReplicaNodes.IdOf(node), answers, Report: null);
        }

        var sentAt = clock.GetUtcNow().ToUnixTimeMilliseconds();
        var report = await _survey.AskAsync<HealthReporter.Report>(node, HealthReporter.Ask.Instance, AnswerTimeout);
        return new ExaminedNode(node.Name, ReplicaNodes.IdOf(node), Answers: report is not null, report)
        {
            ClockOffset = report is null ? default
                : (report.AnsweredAt - clock.GetUtcNow().ToUnixTimeMilliseconds(), report.AskedAt - sentAt),
        };
    }
}
