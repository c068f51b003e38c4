using ActorDist.Cluster.Commands;
using ActorDist.Management.Commands;
using ActorDist.Management.Membership;
using ActorDist.Management.Overview.Gossip;

namespace ActorDist.Management.Palettes;

/// <summary>Answers <c>cluster gossip</c> with one row for each node's own view.</summary>
internal static class GossipRows
{
    private static readonly string[] Headers = ["VIEW OF", "LEADER", "CONVERGED", "SEEN BY", "UNREACHABLE", "MEMBERS"];

    public static async Task<CommandResponse> OfAsync(GossipSurvey survey)
    {
        var nodes = survey.Nodes.OrderBy(MemberNames.Of, StringComparer.Ordinal).ToArray();
        var answers = await Task.WhenAll(nodes.Select(node => survey.AskAsync(node, after: long.MaxValue, CancellationToken.None)));
        var reports = answers.OfType<GossipReport>().ToArray();
        if (reports.Length == 0)
            return new ErroredCommandResponse("no node reported its view; in your own application, call AddClusterDashboard");

        var silent = nodes.Where((_, index) => answers[index] is null).Select(MemberNames.Of).ToArray();
        var rows = reports.Select(report => string.Join(" | ", Cells(report))).Concat(silent.Select(node => $"{node} | no answer"));
        var decider = Array.Find(reports, IsLeader) ?? reports[0];
        var explanation = $"Seen from {decider.Node}: {decider.Views[^1].Explanation}";

        // If a node is stuck, piped output gets the explanation too, as a note. A terminal shows notes as well.
        var isStuck = Array.Exists(reports, IsWaitingToJoin);
        return CommandResponse.Rows(rows, note: isStuck ? explanation : null, data: new { Nodes = reports, Silent = silent })
            .OnTerminal(() => TextTable.Lines(
                TextTable.Of(reports, Headers, Cells), TextTable.NoAnswerFrom(silent), isStuck ? null : explanation));
    }

    private static bool IsWaitingToJoin(GossipReport report) =>
        report.Views[^1].Members is var members && (members.Count == 0 || members.Any(member => member.Status is "Joining" or "WeaklyUp"));

    private static bool IsLeader(GossipReport report) => string.Equals(report.Node, report.Views[^1].Leader, StringComparison.Ordinal);

    private static object?[] Cells(GossipReport report)
    {
        var view = report.Views[^1];
        var statuses = view.Members.GroupBy(member => member.Status, member => member.Node, StringComparer.Ordinal)
            .Select(group => $"{group.Key}: {string.Join(", ", group)}");
        return
        [
            report.Node,
            view.Leader,
            view.IsConverged ? "yes" : "no",
            Convergence.Names(view.Members, member => member.HasSeen),
            Convergence.Names(view.Members, member => !member.IsReachable),
            string.Join("; ", statuses),
        ];
    }
}
