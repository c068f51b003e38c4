using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Core.Recipes.Gathering;

/// <summary>The state of a group or a double barrier.</summary>
internal sealed class RosterState : IRecipeState<RosterState>
{
    /// <summary>The number of members required to open a double barrier.</summary>
    public int Count { get; set; }

    /// <summary>Whether a double barrier has opened. After that, members can only leave.</summary>
    public bool IsOpen { get; set; }

    /// <summary>The members, in order of arrival.</summary>
    public IReadOnlyList<Attendee> Attendees => AttendeeList;

    internal List<Attendee> AttendeeList { get; } = [];

    /// <inheritdoc/>
    public bool IsEmpty => Attendees.Count == 0;

    /// <inheritdoc/>
    public static RosterState Decode(ReadOnlyMemory<byte> content)
    {
        var reader = new SpanReader(content.Span);
        var state = new RosterState
        {
            Count = reader.Count("count", RecipeLimits.MaxMembers),
            IsOpen = reader.Byte("open") != 0,
        };
        var count = reader.Count("members", RecipeLimits.MaxMembers);
        for (var i = 0; i < count; i++)
        {
            state.AttendeeList.Add(new Attendee(
                reader.Text(content.Span, "session", SessionId.MaxBytes),
                reader.Text(content.Span, "name", RecipeLimits.MaxNameBytes),
                reader.NonNegative("token"),
                content[reader.Bytes("data", RecipeLimits.MaxDataBytes)]));
        }

        reader.End("state");
        return state;
    }

    /// <inheritdoc/>
    public void Write(ref SpanWriter writer)
    {
        writer.Unsigned((ulong)Count);
        writer.Byte(IsOpen ? (byte)1 : (byte)0);
        writer.Unsigned((ulong)Attendees.Count);
        foreach (var attendee in Attendees)
        {
            writer.Text(attendee.Session);
            writer.Text(attendee.Name);
            writer.Unsigned((ulong)attendee.Token);
            writer.Bytes(attendee.Data.Span);
        }
    }

    /// <summary>The index of the member with this name, or -1.</summary>
    internal int Find(string name) => AttendeeList.FindIndex(attendee => string.Equals(attendee.Name, name, StringComparison.Ordinal));

    /// <summary>Whether the member at an index belongs to a session.</summary>
    internal bool IsOf(int index, string session) => string.Equals(Attendees[index].Session, session, StringComparison.Ordinal);
}
