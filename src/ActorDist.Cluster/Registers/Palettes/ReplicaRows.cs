using System.Text.Json;
using ActorDist.Cluster.Commands;
using ActorDist.Core.Consensus;
using ActorDist.Management.Commands;

namespace ActorDist.Cluster.Registers.Palettes;

/// <summary>Formats the responses of the <c>replicas</c> commands.</summary>
internal static class ReplicaRows
{
    /// <summary>Prints the configuration, one row per node, and the replicas that did not answer.</summary>
    public static CommandResponse Show(ReplicasView view, IReadOnlyList<ReplicaReport> reports)
    {
        var silent = Silent(view, reports);
        var rows = reports.OrderBy(report => report.Node, StringComparer.Ordinal).Select(report => Row(view, report))
            .Prepend(Heading(view))
            .Concat(silent.Select(node => $"{node} | no answer"));
        return new CommandResponse(string.Join('\n', rows), data: new
        {
            view.Cluster,
            view.Configuration.Epoch,
            Configuration = view.Configuration.ToString(),
            Joint = view.Configuration.IsJoint,
            view.WaitingFor,
            Reports = reports,
            Silent = silent,
        }).OnTerminal(() => TextTable.Lines(Heading(view), Table(view, reports), TextTable.NoAnswerFrom(silent)));
    }

    /// <summary>Prints the progress of each copy, and the phase if this node drives the change.</summary>
    public static CommandResponse Progress(ReplicasView view, IReadOnlyList<ReplicaReport> reports)
    {
        var change = view.Reconfiguration;
        var isDriver = change.Phase is not (ReconfigurationPhase.Idle or ReconfigurationPhase.Done or ReconfigurationPhase.Failed);
        var copies = reports.Where(report => report.Copied is not null).OrderBy(report => report.Node, StringComparer.Ordinal).ToArray();
        var first = isDriver ? Status(change).Msg
            : view.Configuration.IsJoint
                ? "a change is under way that this node is not driving. If it stalls, repeat the same command to complete it"
            : change.Failure is { } failure ? $"no change is under way; the last one of this node failed: {failure}"
            : "no change is under way";
        var rows = copies
            .Select(copy => $"{copy.Node} | {Copied(copy.Copied!.Value, copy.CopyDone)}")
            .Prepend(first)
            .Prepend(Heading(view));
        return new CommandResponse(string.Join('\n', rows), data: new
        {
            view.Configuration.Epoch,
            Configuration = view.Configuration.ToString(),
            Joint = view.Configuration.IsJoint,
            Phase = Name(change.Phase),
            change.Failure,
            Copies = copies.Select(copy => new { copy.Node, copy.Copied, Done = copy.CopyDone }),
        });
    }

    /// <summary>Prints a change's phase and the progress of each copy.</summary>
    public static CommandResponse Status(ReconfigurationStatus status)
    {
        var copies = status.Copies
            .Select(copy => new { Node = NameOf(status, copy.Key), copy.Value.Copied, copy.Value.Done })
            .OrderBy(copy => copy.Node, StringComparer.Ordinal)
            .ToArray();
        // Omit the finished register copies during the handover of the other stores.
        var parts = status.Phase == ReconfigurationPhase.HandingOver
            ? []
            : copies.Select(copy => $"{copy.Node} {Copied(copy.Copied, copy.Done)}");
        if (status.WaitsFor is { } what)
            parts = parts.Append($"waits for {what}");
        return new CommandResponse(
            string.Join(" | ", parts.Prepend(Name(status.Phase))),
            final: false,
            data: new { Phase = Name(status.Phase), Copies = copies, status.WaitsFor });
    }

    /// <summary>Prints the result of a completed change, with a warning about skipped replicas.</summary>
    public static CommandResponse Done(ReplicasView view)
    {
        var row = $"done | {view.Configuration}";
        if (view.PassedOver.Count > 0)
        {
            row += $" | {string.Join(", ", view.PassedOver)} could not be reached: keep the disk, which may have the only copy of "
                + "some writes. To recover them, start the node, and add it again if it was removed";
        }

        return new CommandResponse(row, data: new
        {
            Phase = "done",
            view.Configuration.Epoch,
            Configuration = view.Configuration.ToString(),
            view.PassedOver,
        });
    }

    private static string Heading(ReplicasView view) => view.WaitingFor is { } waiting
        ? $"the registers are not bootstrapped yet: {waiting}"
        : $"cluster {view.Cluster} | {view.Configuration}{(view.Configuration.IsJoint ? " | changing" : "")}";

    private static string? Table(ReplicasView view, IReadOnlyList<ReplicaReport> reports) => TextTable.Of(
        reports.OrderBy(report => report.Node, StringComparer.Ordinal),
        ["NODE", "DISK", "ROLE", "EPOCH", "BUSY", "LAST QUORUM", "COPY"],
        report =>
        [
            report.Node, Disk(report), Role(view, report), report.Epoch, report.BusyRegisters,
            report.LastQuorumContact is { } contact ? $"{Math.Ceiling(contact.TotalMilliseconds):0} ms ago" : "none yet",
            report.Copied is { } copied ? Copied(copied, report.CopyDone) : null,
        ]);

    private static string Disk(ReplicaReport report) => report.Replica[..Math.Min(8, report.Replica.Length)];

    private static string Role(ReplicasView view, ReplicaReport report)
    {
        // Trust the node's own report only if its epoch is newer, because a removed replica may not know that it was removed.
        var isMember = report.Epoch > view.Configuration.Epoch
            ? report.IsMember
            : view.Configuration.Members.Any(member => string.Equals(member.Id.ToString(), report.Replica, StringComparison.Ordinal));
        // A wiped node has a new replica ID, so only its name is still in the configuration.
        var isNewDisk = !isMember
            && view.Configuration.Members.Any(member => string.Equals(member.Name, report.Node, StringComparison.Ordinal));
        return isMember ? "replica" : isNewDisk ? $"another disk: replicas replace -o {report.Node}" : "no replica";
    }

    private static string Row(ReplicasView view, ReplicaReport report)
    {
        return $"{report.Node} | {Disk(report)} | {Role(view, report)} | epoch {report.Epoch}"
            + $" | busy: {report.BusyRegisters}"
            + (report.LastQuorumContact is { } contact ? $" | quorum {Math.Ceiling(contact.TotalMilliseconds):0} ms ago" : " | no quorum yet")
            + (report.Copied is { } copied ? $" | {Copied(copied, report.CopyDone)}" : "");
    }

    private static string[] Silent(ReplicasView view, IReadOnlyList<ReplicaReport> reports) =>
    [
        .. view.Configuration.Members.Select(member => member.Name)
            .Except(reports.Select(report => report.Node), StringComparer.Ordinal)
            .Order(StringComparer.Ordinal),
    ];

    private static string Copied(long registers, bool done) => $"{registers} registers copied{(done ? ", all" : "")}";

    private static string NameOf(ReconfigurationStatus status, ReplicaId replica) =>
        status.Target.FirstOrDefault(member => member.Id == replica) is { Name: { } name } ? name : replica.ToString()[..8];

    private static string Name(ReconfigurationPhase phase) => JsonNamingPolicy.KebabCaseLower.ConvertName(phase.ToString());
}
