using System.Globalization;

namespace ActorDist.Lab.Following;

/// <summary>What one node recorded of a followed request. The agent writes it, and the lab reads it.</summary>
/// <param name="Node">The node.</param>
/// <param name="Hops">The messages that were sent on it, in order.</param>
/// <param name="IsCut">Whether the record reached its limit of size or time.</param>
internal sealed record NodeTrace(string Node, IReadOnlyList<Hop> Hops, bool IsCut)
{
    public const int MaxHops = 2000;
    public const int MaxSeconds = 60;
}

/// <summary>One message of a followed request. A message between nodes is a hop on each.</summary>
/// <param name="Id">Counts from 1 in its node's record.</param>
/// <param name="From">The type of the sending actor, or a word in brackets.</param>
/// <param name="Message">The message's type.</param>
/// <param name="To">The type of the receiving actor, or a word in brackets. For another node, it is a path.</param>
/// <param name="Sent">When it was sent.</param>
internal sealed record Hop(int Id, string From, string Message, string To, Moment Sent)
{
    public const string Client = "client";
    public const string DeadLetter = "dead letter";

    /// <summary>The hop that caused it, or 0.</summary>
    public int Cause { get; init; }

    /// <summary>The node that it came from, or the client. <see cref="Cause"/> is then the hop of the same message on that node.</summary>
    public string? FromNode { get; init; }

    /// <summary>The node that it goes to, or the client.</summary>
    public string? ToNode { get; init; }

    /// <summary>When its receiver first got it. Null while it is in a mailbox, and if it goes to another node.</summary>
    public Moment? Received { get; init; }

    /// <summary>How often its receiver took it from a stash.</summary>
    public int Unstashed { get; init; }

    /// <summary>Whether neither the message nor an actor at its ends is the application's.</summary>
    public bool IsAkkas { get; init; }

    public string? Problem { get; init; }

    /// <summary>Null unless the user asked for contents.</summary>
    public string? Contents { get; init; }
}

/// <param name="Step">Its position among the moments of one node's record.</param>
/// <param name="Ticks">The time on that node's clock.</param>
internal sealed record Moment(int Step, long Ticks);

/// <summary>The name of a followed request, and what to record of it.</summary>
internal readonly record struct TraceKey(long Number, bool KeepsContents)
{
    /// <summary>The HTTP header that makes a node follow a request. The application does not see it.</summary>
    public const string Header = "ActorDist-Follow";

    private const string ContentsSuffix = "-contents";

    public static TraceKey? Parse(string? text)
    {
        var keepsContents = text?.EndsWith(ContentsSuffix, StringComparison.Ordinal) is true;
        var digits = keepsContents ? text![..^ContentsSuffix.Length] : text;
        return long.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? new TraceKey(number, keepsContents)
            : null;
    }

    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Number}{(KeepsContents ? ContentsSuffix : "")}");
}
