namespace ActorDist.Verification.Histories.Formats;

/// <summary>
/// Histories in EDN: maps of Jepsen's fields in one vector or list (Knossos, Jepsen's <c>history.edn</c>) or one after the other
/// (Porcupine's key-value logs).
/// </summary>
internal static class EdnHistory
{
    /// <summary>Reads events.</summary>
    /// <exception cref="FormatException">The text is not EDN, or a value is not an event. The message gives the line or event
    /// index.</exception>
    public static IReadOnlyList<HistoryEvent> Read(TextReader reader) => Read(reader, new EventCollector());

    internal static IReadOnlyList<HistoryEvent> Read(TextReader reader, EventCollector events)
    {
        ArgumentNullException.ThrowIfNull(reader);
        foreach (var value in new EdnReader(reader).ReadItems())
        {
            try
            {
                events.Add(EventFields.Read(value, events.Count));
            }
            catch (FormatException error)
            {
                throw new FormatException($"Event {events.Count}: {error.Message}.", error);
            }
        }

        return events.Events;
    }
}
