using ActorDist.Cluster.Commands;
using ActorDist.Management.Commands;
using ActorDist.Management.Membership;
using Akka.Actor;

namespace ActorDist.Management.Palettes;

/// <summary>Serves <see cref="PhiPalette"/>.</summary>
internal sealed class PhiCommands : CommandHandlerActor
{
    public PhiCommands()
        : base(PhiPalette.Definition)
    {
        var readings = new PhiReadings(Context.System);
        Process("show", _ => Sender.Tell(Response(readings, final: true)));
        Process("tail", (_, arguments) => Context.ActorOf(PhiTail.Props(
            Sender, readings, arguments.Duration("interval", TimeSpan.FromMilliseconds(100), TimeSpan.FromMinutes(1)))));
    }

    /// <summary>Formats the current readings, one row per member.</summary>
    public static CommandResponse Response(PhiReadings readings, bool final)
    {
        var rows = readings.Read();
        var evidence = readings.Evidence;
        var text = rows.Count == 0 ? "no other member" : string.Join('\n', [.. rows.Select(Text), .. evidence.Select(Text)]);
        var (state, now) = (readings.State, DateTimeOffset.UtcNow);
        return new CommandResponse(text, final, new { readings.Threshold, Time = now, Members = rows, Evidence = evidence })
            .OnTerminal(() => TextTable.Lines(Table(rows, readings.Threshold, state) ?? text, Table(evidence)));
    }

    private static string? Table(IReadOnlyList<PhiReading> rows, double threshold, Akka.Cluster.ClusterEvent.CurrentClusterState state) =>
        TextTable.Of(rows, ["NODE", "PHI", "THRESHOLD", "LAST HEARTBEAT", "STATE"], row =>
        [
            MemberNames.Of(state, Address.Parse(row.Address)),
            RowText.Of($"{row.Phi:0.000}"),
            threshold,
            row.SinceLastHeartbeatMs is { } ms ? $"{ms:0} ms ago" : null,
            TextTable.Notes(
                !row.IsMonitored ? "not monitored by this node" : row.IsAvailable ? "available" : "suspected",
                row.IsUnreachable ? "unreachable" : null),
        ]);

    private static string? Table(IReadOnlyList<EvidenceRow> evidence)
    {
        var table = TextTable.Of(evidence, ["NODE", "SINCE", "STATE", "REFUSED BY", "VETOED BY", "DOWNED BY", "REASON"], row =>
        [
            row.Name,
            $"{row.Since:HH:mm:ss.fff}",
            TextTable.Notes(row.State.ToString().ToLowerInvariant(), row.IsOpen ? null : "closed"),
            string.Join(", ", row.RefusedBy),
            string.Join(", ", row.VetoedBy),
            row.DecidedBy is null ? null : $"{row.DecidedBy} after {row.DecidedAfterMs:0} ms",
            row.Reason,
        ]);
        return table is null ? null : $"\nCrash evidence:\n{table}";
    }

    private static string Text(EvidenceRow row) =>
        $"evidence {row.Name} {row.Address} | {row.State.ToString().ToLowerInvariant()}{(row.IsOpen ? "" : ", closed")} | {row.Since:HH:mm:ss.fff} {row.Reason}"
        + $" | refused by {Names(row.RefusedBy)} | vetoed by {Names(row.VetoedBy)}"
        + (row.DecidedBy is null ? "" : $" | downed by {row.DecidedBy} after {row.DecidedAfterMs:0} ms");

    private static string Names(IReadOnlyList<string> names) => names.Count == 0 ? "nobody" : string.Join(", ", names);

    private static string Text(PhiReading row)
    {
        var reachability = row.IsUnreachable ? "unreachable" : "";
        return !row.IsMonitored ? $"{row.Address} | not monitored by this node | {reachability}"
            : $"{row.Address} | {(row.Phi is { } phi ? $"phi {phi:0.000}" : "no phi")} | {(row.IsAvailable ? "available" : "suspected")}"
                + $" | heartbeat {row.SinceLastHeartbeatMs:0} ms ago | {reachability}";
    }
}
