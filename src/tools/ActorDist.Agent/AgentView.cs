using System.Diagnostics;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorDist.Cluster.Faults.Table;
using ActorDist.Harness.Clients;
using ActorDist.Management.Membership;
using ActorDist.Management.Overview;
using ActorDist.Management.Overview.Gossip;
using ActorDist.Management.Problems;
using Akka.Actor;
using Akka.Cluster;
using AkkaCluster = Akka.Cluster.Cluster;

namespace ActorDist.Agent;

/// <summary>One application node's view of its cluster, in the formats of an ActorDist node's routes. Thread-safe.</summary>
internal sealed class AgentView
{
    /// <summary>Just above the interval at which the reporter counts shards, so that each query starts a new count.</summary>
    private static readonly TimeSpan ReportInterval = TimeSpan.FromMilliseconds(520);

    private static readonly TimeSpan ReportTimeout = TimeSpan.FromSeconds(5);

    private readonly ActorSystem _system;
    private readonly AkkaCluster _cluster;
    private readonly NodeFaults _faults;
    private readonly ProblemWatch _problems;
    private volatile Reported? _latest;

    public AgentView(ActorSystem system, NodeFaults faults)
    {
        _system = system;
        _cluster = AkkaCluster.Get(system);
        _faults = faults;
        _problems = ProblemWatch.Of(system);
        _ = KeepReportAsync();
    }

    /// <summary>Why the node is not a full member, or null.</summary>
    public string? Obstacle => _cluster.SelfMember.Status switch
    {
        _ when _cluster.IsTerminated => "Its actor system has ended.",
        MemberStatus.Up => null,
        MemberStatus.Removed => $"{JoinAdvice.Of(_system)}",
        var status => UnmetMinimum ?? $"Its member status is {status}. To see why, run: pbm cluster gossip",
    };

    private string? UnmetMinimum => _cluster.SelfMember.Status is MemberStatus.Joining or MemberStatus.WeaklyUp
        ? MemberMinimum.Unmet(_cluster.Settings, _cluster.State.Members)
        : null;

    /// <summary>Why the node stays Joining although all nodes have joined, or null.</summary>
    public string? LastingObstacle(int expectedMembers) => _cluster.State.Members.Count >= expectedMembers ? UnmetMinimum : null;

    public MembersView Members()
    {
        var state = _cluster.State;
        var oldest = state.Members.Where(member => member.Status is MemberStatus.Up or MemberStatus.Leaving)
            .Order(Member.AgeOrdering)
            .FirstOrDefault();
        return new MembersView(
            $"{_cluster.SelfAddress}",
            [.. state.Members.Select(ViewOf)],
            [.. state.Unreachable.Select(each => new UnreachableView($"{each.Address}", NameOf(each)))],
            state.Leader?.ToString(),
            oldest?.Address.ToString());
    }

    public object Phi()
    {
        var readings = new PhiReadings(_system);
        return new { readings.Threshold, Members = readings.Read(), readings.Evidence };
    }

    public Task<GossipReport?> GossipAsync(long after, CancellationToken cancellation) =>
        new GossipSurvey(_system).AskAsync(_cluster.SelfMember, after, cancellation);

    /// <summary>This node's own report, with its roles and problems. Empty until it has one.</summary>
    public IEnumerable<object> Reports()
    {
        if (_latest is not { } latest)
            return [];

        var report = JsonSerializer.SerializeToNode(latest.Report, JsonSerializerOptions.Web)!;
        var problems = _problems.Problems.Select(problem => problem with { Node = _faults.Self });
        report["problems"] = JsonSerializer.SerializeToNode(problems, JsonSerializerOptions.Web);
        report["roles"] = new JsonArray([.. _cluster.SelfRoles.Order(StringComparer.Ordinal).Select(role => (JsonNode)role)]);
        return [new { AgeMs = Math.Round(Stopwatch.GetElapsedTime(latest.At).TotalMilliseconds), Report = report }];
    }

    /// <summary>This node's own problems. <c>pbm cluster doctor</c> lists those of all members.</summary>
    public object Diagnosis()
    {
        var checks = _problems.Problems.Select(problem =>
            new { problem.Check, Status = "critical", Message = problem.Describe(), problem.Remedy, Node = _faults.Self }).ToList();
        return new { Status = checks.Count > 0 ? "critical" : "ok", Checks = checks };
    }

    public HealthView Health()
    {
        var state = _cluster.State;
        var nodes = state.Members.Select(Describe).ToList();
        var upCount = nodes.Count(node => node.State is "up");
        var causes = _problems.Problems.Select(problem => $"{problem.Describe()} {problem.Remedy}").ToList();
        var members = nodes.Count == 0 ? "Not a member of a cluster." : $"{upCount} of {nodes.Count} members are up and reachable.";
        var status = upCount == nodes.Count && upCount > 0 ? "ok" : "warning";
        var message = $"{members} {(causes.Count == 0 ? "No problems found." : $"Problems: {causes.Count}.")}";
        return HealthOf(_faults, causes.Count > 0 ? "critical" : status, message, nodes, causes);

        HealthView.Seen Describe(Member member)
        {
            var isSuspected = state.Unreachable.Contains(member);
            var word = isSuspected && member.Status != MemberStatus.Down ? "unreachable" : $"{member.Status}".ToLowerInvariant();
            return new HealthView.Seen(NameOf(member), word, IsReplica: false, isSuspected);
        }
    }

    /// <summary>Adds the injected faults and their repair.</summary>
    public static HealthView HealthOf(
        NodeFaults faults, string status, string message, IReadOnlyList<HealthView.Seen> nodes, IReadOnlyList<string> causes)
    {
        var rules = faults.Rules();
        return new HealthView(
            faults.Self,
            status,
            message,
            new Dictionary<string, string>(StringComparer.Ordinal),
            nodes,
            causes,
            rules.Any(fault => fault.Rule.IsCut) ? ["pbm fault heal"] : [],
            rules.Count > 0 ? [$"Injected faults: {string.Join(", ", rules.Select(fault => $"{fault.Link} {fault.Rule}"))}."] : []);
    }

    private static MemberView ViewOf(Member member) =>
        new($"{member.Address}", NameOf(member), $"{member.UniqueAddress.Uid}", $"{member.Status}");

    private static string NameOf(Member member) => MemberNames.FromAddress(member.Address);

    private async Task KeepReportAsync()
    {
        while (!_cluster.IsTerminated)
        {
            await Task.Delay(ReportInterval, CancellationToken.None);
            try
            {
                var reporter = _system.ActorSelection($"/user/{NodeReporter.Name}");
                var report = await reporter.Ask<NodeReport>(OverviewProtocol.Ask.Instance, ReportTimeout, CancellationToken.None);
                _latest = new Reported(report, Stopwatch.GetTimestamp());
            }
            catch (AskTimeoutException)
            {
                // The last report grows old, and the page shows that.
            }
        }
    }

    private sealed record Reported(NodeReport Report, long At);
}
