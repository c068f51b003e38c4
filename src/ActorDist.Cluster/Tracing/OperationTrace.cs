using ActorDist.Management.Commands;

namespace ActorDist.Cluster.Tracing;

/// <summary>The path of one operation, in the order of Lamport times.</summary>
/// <param name="Entry">The node that the client asked.</param>
/// <param name="Rows">The messages and local actions.</param>
/// <param name="Gaps">Sentences that say what is missing.</param>
internal sealed record OperationTrace(string Entry, IReadOnlyList<TraceRow> Rows, IReadOnlyList<string> Gaps)
{
    /// <summary>A summary that fits on one screen. Empty if the operation has none.</summary>
    public IReadOnlyList<TracePhase> Phases { get; init; } = [];

    public string ToShortText() => Phases.Count == 0 ? ToText() : TextTable.Lines(
    [
        TextTable.Of(Phases, ["PHASE", "MS", "NODE", "STEP", "VOTES"], phase =>
        [
            phase.Name,
            RowText.Of($"{phase.Ms:0.0}"),
            phase.To is null ? phase.From : $"{phase.From} -> {phase.To}",
            phase.Text,
            TextTable.Notes(phase.Voters.Count > 0 ? $"{phase.Voters.Count} ({string.Join(' ', phase.Voters)})" : null, phase.Problem),
        ]),
        .. Gaps,
        $"The full trace has {Rows.Count} steps. To list every step of a request, use --trace-all.",
    ]);

    public string ToText()
    {
        var width = Rows.Select(row => PathOf(row).Length).DefaultIfEmpty().Max();
        return string.Join('\n', [
            $"Lamport        ms  {"path".PadRight(width)}  message",
            .. Rows.Select(row =>
            {
                var times = row.To is null ? $"{row.Sent,3}" : $"{row.Sent,3} > {row.Received?.ToString(provider: null) ?? "?"}";
                var (ms, problem) = (RowText.Of($"{row.SentMs ?? row.ReceivedMs:0.0}"), row.Problem is null ? "" : $"  [{row.Problem}]");
                return $"{times,-9} {ms,7}  " + RowText.Of($"{PathOf(row).PadRight(width)}  {row.Text}{problem}");
            }),
            .. Gaps,
        ]);

        static string PathOf(TraceRow row) => row.To is null ? row.From : $"{row.From} -> {row.To}";
    }
}

/// <summary>One line of a summary: a message, or a consensus round of <paramref name="From"/> if <paramref name="To"/> is null.</summary>
internal sealed record TracePhase(string Name, string From, string? To, string Text, double? Ms)
{
    /// <summary>The replicas that voted, including those that did so after the majority.</summary>
    public IReadOnlyList<string> Voters { get; init; } = [];

    public string? Problem { get; init; }
}

/// <summary>A message, or a local action if <paramref name="To"/> is null. <c>sequence.js</c> draws these.</summary>
/// <param name="From">A node, or the client.</param>
/// <param name="To">The receiver.</param>
/// <param name="Text">The message or action.</param>
/// <param name="Sent">Its Lamport time, counted from the start of the trace.</param>
internal sealed record TraceRow(string From, string? To, string Text, int Sent)
{
    public const string NotReceived = "not received", NoAnswer = "no answer", NoRecord = "arrival unknown";

    /// <summary>The Lamport time of its arrival. Null if none was recorded.</summary>
    public int? Received { get; init; }

    /// <summary>Milliseconds since the request, by the sender's wall clock. Null if only the receiver recorded it.</summary>
    public double? SentMs { get; init; }

    /// <summary>Milliseconds from the request to the message's arrival, by the receiver's wall clock.</summary>
    public double? ReceivedMs { get; init; }

    /// <summary>The delivery problem, or null.</summary>
    public string? Problem { get; init; }

    public string Key { get; init; } = "";
}
