using ActorDist.Cluster.Commands;
using ActorDist.Management.Commands;
using ActorDist.Node.Actors;
using Akka.Actor;

namespace ActorDist.Agent.Actors;

/// <summary>Serves <see cref="AppPalette"/>.</summary>
internal sealed class AppCommands : CommandHandlerActor
{
    public AppCommands()
        : base(AppPalette.Definition)
    {
        Process("actors", (_, given) => Sample(given.Has("akka"), DescribeActors));
        Process("messages", (_, given) => Sample(given.Has("akka"), DescribeMessages));
        Process("entities", (_, given) => Sender.Tell(DescribeEntities(new LocalEntities(Context.System).Find(
            given.ArgumentValue("region"), given.ArgumentValue("shard"), given.ArgumentValue("entity")))));
    }

    private static CommandResponse DescribeActors(NodeActors node, bool includesAkka)
    {
        var actors = node.Actors.Where(row => includesAkka || !row.IsAkkas).ToList();
        return Table(
            ["TYPE", "ACTORS", "MESSAGES/S", "MAILBOX", "RESTARTS"],
            [.. actors.Select(row => new object?[] { row.Type, row.Count, RateText(row.PerSecond), row.Mailbox, row.Restarts })],
            node.Gaps,
            new { Actors = actors, node.Gaps });
    }

    private static CommandResponse DescribeMessages(NodeActors node, bool includesAkka)
    {
        if (node.Messages is null)
            return new ErroredCommandResponse(ActorSampler.NotCounted);

        var messages = node.Messages.Where(row => includesAkka || !row.IsAkkas).ToList();
        return Table(
            ["FROM NODE", "FROM", "MESSAGE", "TO", "MESSAGES/S", "TOTAL"],
            [.. messages.Select(row => new object?[] { row.FromNode, row.From, row.Message, row.To, RateText(row.PerSecond), row.Count })],
            messages.Count == 0 ? ["This node has received no message of the application.", .. node.Gaps] : node.Gaps,
            new { Messages = messages, node.Gaps });
    }

    private static CommandResponse DescribeEntities(EntityList list)
    {
        List<string> notes = [];
        if (list.Total == 0)
            notes.Add("No such entity runs on this node.");
        if (list.Total > list.Entities.Count)
            notes.Add($"These are the first {list.Entities.Count} of {list.Total}. Narrow it with -r, -s or -e.");
        var rows = list.Entities.Select(row => new object?[] { row.Region, row.Shard, row.Id, row.Mailbox });
        return Table(["REGION", "SHARD", "ID", "MAILBOX"], [.. rows], notes, list);
    }

    private static string RateText(double? perSecond) => RowText.Of($"{perSecond:0.#}");

    private static CommandResponse Table(string[] headers, object?[][] rows, IReadOnlyList<string> notes, object data)
    {
        var lines = rows.Select(cells => string.Join(" | ", cells.Select(cell => RowText.Of($"{cell}"))));
        return CommandResponse.Rows(lines, notes.Count > 0 ? string.Join(' ', notes) : null, data)
            .OnTerminal(() => TextTable.Of(rows, headers, cells => cells));
    }

    private void Sample(bool includesAkka, Func<NodeActors, bool, CommandResponse> describe) =>
        _ = ActorSampler.Of(Context.System).SampleAsync().PipeTo(
            Sender,
            success: node => describe(node, includesAkka),
            failure: e => new ErroredCommandResponse($"The actors could not be counted: {e.Message}"));
}
