using ActorDist.Cluster.Commands;
using ActorDist.Management.Commands;
using ActorDist.Management.Membership;
using ActorDist.Management.Overview;
using ActorDist.Management.Problems;
using Akka.Actor;
using Akka.Cluster;
using AkkaCluster = Akka.Cluster.Cluster;

namespace ActorDist.Management.Palettes;

/// <summary>Answers <c>cluster doctor</c> in an application's cluster, with the problems of all its members.</summary>
internal sealed class ApplicationDoctor(ActorSystem system, Func<Member, string> nameOf)
{
    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(5);

    private readonly AkkaCluster _cluster = AkkaCluster.Get(system);

    public void Diagnose(IActorRef client) => _ = ExamineAsync().PipeTo(
        client,
        success: reports =>
        {
            var list = ProblemList.Of(reports);
            client.Tell(Response(list, reports));
            return list.Problems.Count == 0 ? CommandResponse.Empty : new ErroredCommandResponse("");
        },
        failure: e => new ErroredCommandResponse(e.Message));

    private static CommandResponse Response(ProblemList list, NodeReport[] reports)
    {
        var checkedMembers = reports.Length - list.Unchecked.Count;
        var lost = reports.SelectMany(report => report.Lost.Select(each => new { report.Node, each.Type, each.Count })).ToList();
        var losses = string.Join(", ", lost.Select(each => $"{each.Count} {each.Type} on {each.Node}"));
        var status = list.Problems.Count == 0 ? "ok" : "critical";
        var summary = TextTable.Lines(
            list.Unchecked.Count == 0 ? null : $"Not checked: {string.Join(", ", list.Unchecked)}. Add or upgrade the package there.",
            lost.Count == 0 ? null : RowText.Of($"Messages lost since the start: {losses}."),
            $"Members checked: {checkedMembers}. Problems: {list.Problems.Count}.",
            $"Status: {status}");
        var rows = list.Problems.Select(problem =>
            RowText.Of($"{problem.Check} | {status} | {problem.Node} | {problem.Describe()} {problem.Remedy}"));

        // The fields of an ActorDist node's doctor, and three more.
        var checks = list.Problems.Select(problem => new
        {
            problem.Check,
            Status = status,
            problem.Message,
            problem.Remedy,
            problem.Node,
            problem.Actor,
            problem.Since,
            problem.Exception,
        });
        var data = new { Status = status, Checks = checks, list.Unchecked, Lost = lost };
        return new CommandResponse(string.Join('\n', rows.Append(summary)), final: false, data)
            .OnTerminal(() => string.Join("\n\n", list.Problems.Select(Paragraph).Append(summary)));
    }

    private static string Paragraph(Problem problem) => TextTable.Lines(
        RowText.Of($"{problem.Check} on {problem.Node}, since {problem.Since.UtcDateTime.ToString("yyyy-MM-dd HH:mm:ss")} UTC"),
        problem.Actor.Length == 0 ? null : RowText.Of($"  {problem.Actor}"),
        RowText.Of($"  {problem.Message}"),
        problem.Exception is null ? null : RowText.Of($"  Last exception: {problem.Exception}"),
        RowText.Of($"  {problem.Remedy}"));

    private async Task<NodeReport[]> ExamineAsync()
    {
        var members = _cluster.State.Members;
        if (members.IsEmpty)
        {
            // The watch allows a starting node some time to join, but the doctor must not call it healthy meanwhile.
            var watch = ProblemWatch.Of(system);
            var others = watch.Problems.Where(problem => problem.Check is not ProblemChecks.Membership);
            return [Blank(_cluster.SelfMember) with { Problems = [ClusterWatch.NotJoined(system, watch.StartedAt), .. others] }];
        }

        var staying = members.Where(member => member.Status is not (MemberStatus.Exiting or MemberStatus.Down));
        var reports = await Task.WhenAll(staying.Select(ExamineAsync));
        return [.. reports.OfType<NodeReport>()];
    }

    /// <summary>Null if the member has left meanwhile.</summary>
    private async Task<NodeReport?> ExamineAsync(Member member)
    {
        var askedAt = DateTimeOffset.UtcNow;
        if (await ReportOfAsync(member) is { } report)
            return report;
        var isStaying = _cluster.State.Members.Any(each =>
            each.UniqueAddress.Equals(member.UniqueAddress) && each.Status is not (MemberStatus.Leaving or MemberStatus.Exiting));
        if (!isStaying)
            return null;
        var silence = new Problem(
            ProblemChecks.Membership,
            Actor: "",
            askedAt,
            "The member does not answer, so its other problems are unknown.",
            $"Check its process, its load and its link to {MemberNames.FromAddress(_cluster.SelfAddress)}.");
        return Blank(member) with { Problems = [silence] };
    }

    private async Task<NodeReport?> ReportOfAsync(Member member)
    {
        try
        {
            // Find the actor first. A member without it cannot deserialize the query, and would log an error.
            if (await FindAsync(member, $"/user/{NodeReporter.Name}") is { } reporter)
                return await reporter.Ask<NodeReport>(OverviewProtocol.Ask.Instance, AnswerTimeout);

            // Akka also answers "no such actor" on behalf of a dead member.
            return await FindAsync(member, "/user") is null ? null : Blank(member);
        }
        catch (AskTimeoutException)
        {
            return null;
        }
    }

    private async Task<IActorRef?> FindAsync(Member member, string path)
    {
        var identity = await system.ActorSelection($"{member.Address}{path}").Ask<ActorIdentity>(new Identify(path), AnswerTimeout);
        return identity.Subject;
    }

    private NodeReport Blank(Member member) => NodeReport.Empty(nameOf(member), member);
}
