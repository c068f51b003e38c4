using System.Diagnostics;
using ActorDist.Core.Membership;
using ActorDist.Management.Membership;
using Akka.Event;

namespace ActorDist.Cluster.Membership.Evidence;

/// <summary>Publishes open and recently closed crash investigations, and logs their state changes.</summary>
/// <param name="board">Receives the current rows.</param>
/// <param name="nameOf">Returns a member's name.</param>
/// <param name="log">The logger.</param>
/// <param name="changed">Called for each row whose state has changed.</param>
internal sealed class EvidenceLog(EvidenceBoard board, Func<MemberKey, string> nameOf, ILoggingAdapter log, Action<EvidenceRow> changed)
{
    /// <summary>The number of closed cases kept for diagnosis. Each takes a few hundred bytes.</summary>
    private const int MaxClosed = 16;

    private readonly Dictionary<MemberKey, Open> _open = [];
    private readonly Queue<EvidenceRow> _closed = new();

    /// <summary>Whether a member has announced that it leaves. Its process often ends just before the leader removes it.</summary>
    public required Func<MemberKey, bool> IsLeaving { get; init; }

    /// <summary>Publishes the current cases.</summary>
    public void Show(IReadOnlyList<EvidenceReport> reports)
    {
        if (reports.Count == 0 && _open.Count == 0)
            return;
        foreach (var report in reports)
            Update(report);
        foreach (var (member, open) in _open)
        {
            if (reports.All(report => report.Member != member))
                Close(member, open);
        }

        board.Rows = [.. _closed, .. _open.Values.Select(open => open.Row!)];
    }

    private void Update(EvidenceReport report)
    {
        if (!_open.TryGetValue(report.Member, out var open))
        {
            _open.Add(report.Member, open = new Open(Stopwatch.GetTimestamp(), nameOf(report.Member), DateTimeOffset.UtcNow));
            if (IsLeaving(report.Member))
                log.Info("Evidence: {Member} is leaving: {Reason}", open.Name, report.Reason);
            else
                log.Info("Evidence: {Member} may have crashed: {Reason}", open.Name, report.Reason);
        }

        var before = open.Row?.State;
        var decidedAfter = open.Row?.DecidedAfterMs;
        if (report.DecidedBy is not null)
            decidedAfter ??= Math.Round(Stopwatch.GetElapsedTime(open.FirstSign).TotalMilliseconds, 1);

        // Votes expire after a decision, so keep showing the ones that it was based on.
        IReadOnlyList<string> refusedBy = open.Row?.RefusedBy ?? [];
        var votesHaveExpired = report.State == EvidenceState.Decided && refusedBy.Count > report.RefusedBy.Count;
        if (!votesHaveExpired)
            refusedBy = [.. report.RefusedBy.Select(nameOf)];

        open.Row = new EvidenceRow(
            report.Member.Address,
            open.Name,
            report.Member.Uid,
            report.State,
            IsOpen: true,
            report.Reason,
            open.Since,
            refusedBy,
            [.. report.VetoedBy.Select(nameOf)],
            report.DecidedBy is { } decider ? nameOf(decider) : null,
            decidedAfter)
        {
            LostConnection = report.LostConnection,
        };
        if (before == report.State)
            return;
        Tell(open.Row, IsLeaving(report.Member));
        changed(open.Row);
    }

    private void Tell(EvidenceRow row, bool isLeaving)
    {
        switch (row.State)
        {
            case EvidenceState.Refused:
                log.Info("Evidence: {Member} refused connections from {RefusedBy}", row.Name, string.Join(", ", row.RefusedBy));
                break;
            case EvidenceState.Vetoed:
                log.Info(
                    "Evidence: {Member} may be alive: vetoed by {VetoedBy}; refused by {RefusedBy}; the resolver decides",
                    row.Name,
                    string.Join(", ", row.VetoedBy),
                    row.RefusedBy.Count == 0 ? "nobody" : string.Join(", ", row.RefusedBy));
                break;
            case EvidenceState.Ambiguous:
                log.Info("Evidence: probes of {Member} are inconclusive; the resolver decides", row.Name);
                break;
            case EvidenceState.Decided when isLeaving:
                log.Info("Evidence: {Member} was leaving and has stopped, so {DecidedBy} removes it", row.Name, row.DecidedBy);
                break;
            case EvidenceState.Decided:
                log.Warning(
                    "Evidence: {Member} has crashed: refused by {RefusedBy}, vetoed by nobody, "
                    + "downed by {DecidedBy} {Milliseconds} ms after the first sign",
                    row.Name,
                    string.Join(", ", row.RefusedBy),
                    row.DecidedBy,
                    row.DecidedAfterMs);
                break;
        }
    }

    private void Close(MemberKey member, Open gone)
    {
        _open.Remove(member);
        _closed.Enqueue(gone.Row! with { IsOpen = false });
        while (_closed.Count > MaxClosed)
            _closed.Dequeue();
        if (gone.Row!.State is not EvidenceState.Decided)
            log.Info("Evidence: stopped probing {Member}; its last state was {State}", gone.Name, gone.Row.State);
    }

    private sealed class Open(long firstSign, string name, DateTimeOffset since)
    {
        public long FirstSign => firstSign;

        public string Name => name;

        public DateTimeOffset Since => since;

        public EvidenceRow? Row { get; set; }
    }
}
