using ActorDist.Management.Commands;

namespace ActorDist.Lab.Following;

/// <summary>The messages that one request to an application has caused, in the form of a node's <c>--trace</c>.</summary>
/// <param name="Entry">The node that the client asked.</param>
/// <param name="Rows">In the order of their Lamport times.</param>
/// <param name="Gaps">Sentences that say what is missing.</param>
internal sealed record RequestTrace(string Entry, IReadOnlyList<MessageStep> Rows, IReadOnlyList<string> Gaps)
{
    public const string BlindSpots =
        "Work that an actor keeps in its own list or batch appears under the request that sends it on. So does work in Akka.Streams, "
        + "in reliable delivery and in a singleton proxy's buffer. Gossip, repeating timers and Terminated are not followed.";

    /// <summary>What the application answered. Null for another client's request.</summary>
    public string? Answer { get; init; }

    /// <summary>What no trace can attribute.</summary>
    public string Caveat { get; init; } = BlindSpots;

    public string ToText(bool includesAkka)
    {
        var rows = Rows.Where(row => includesAkka || !row.IsAkkas).ToList();
        var width = rows.Select(row => PathOf(row).Length).DefaultIfEmpty().Max();
        var hidden = Rows.Count - rows.Count;
        return TextTable.Lines(
        [
            Answer is null ? null : RowText.Of($"{Answer}"),
            $"Lamport        ms  {"path".PadRight(width)}  message",
            .. rows.Select(LineOf),
            hidden > 0 ? $"To list {hidden} more of Akka's own messages, add --akka." : null,
            .. Gaps,
            Caveat.Replace(". ", ".\n", StringComparison.Ordinal),
        ]);

        string LineOf(MessageStep row)
        {
            var times = RowText.Of($"{$"{row.Sent}".PadLeft(3)} > {row.Received?.ToString(provider: null) ?? "?"}");
            var problem = row.Problem is null ? "" : $"  [{row.Problem}]";
            var contents = row.Contents is null ? "" : $"  {row.Contents}";
            var ms = RowText.Of($"{row.SentMs ?? row.ReceivedMs:0.0}");
            return $"{times,-9} {ms,7}  " + RowText.Of($"{PathOf(row).PadRight(width)}  {row.Text}{problem}{contents}");
        }

        static string PathOf(MessageStep row) => $"{row.From} -> {row.To}";
    }
}

/// <summary>One message. <c>sequence.js</c> draws these.</summary>
/// <param name="From">A node, or the client.</param>
/// <param name="To">A node, or the client.</param>
/// <param name="Sender">The type of the sending actor.</param>
/// <param name="Message">The type of the message.</param>
/// <param name="Receiver">The type of the receiving actor, or its path if the type is unknown.</param>
/// <param name="Sent">The Lamport time of the send.</param>
internal sealed record MessageStep(string From, string To, string Sender, string Message, string Receiver, int Sent)
{
    public const string NotReceived = "not received", NoRecord = "arrival unknown", Waiting = "still in the mailbox";

    public string Text
    {
        get
        {
            if (From is Hop.Client || To is Hop.Client)
                return Message;
            return $"{Message}: {Sender} -> {Receiver}{(Stashed > 0 ? " (stashed)" : "")}";
        }
    }

    /// <summary>The position in the trace of the message that caused it. Null for the request, and if a node's record is missing.</summary>
    public int? Cause { get; init; }

    /// <summary>The Lamport time at which its receiver first got it, or null.</summary>
    public int? Received { get; init; }

    /// <summary>Milliseconds since the request. Null if only the receiver recorded it.</summary>
    public double? SentMs { get; init; }

    public double? ReceivedMs { get; init; }

    /// <summary>How often its receiver took it from a stash.</summary>
    public int Stashed { get; init; }

    /// <summary>Whether it is a routine message between Akka's own actors on one node. Those are hidden by default.</summary>
    public bool IsAkkas { get; init; }

    public string? Problem { get; init; }

    public string? Contents { get; init; }
}
