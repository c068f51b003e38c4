using System.Threading.Channels;

namespace ActorDist.Cluster.Crdts.Documents;

/// <summary>
/// The local subscribers of one document. A slow reader is disconnected, and can reconnect to get the changes that it missed.
/// </summary>
internal sealed class DocumentReaders
{
    private readonly Dictionary<Guid, Reader> _readers = [];

    public int Count => _readers.Count;

    public void Add(Guid id, string session, ChannelWriter<DocumentEvent> events) => _readers.Add(id, new Reader(session, events));

    public void Tell(Guid id, DocumentEvent told) => _readers[id].Events.TryWrite(told);

    /// <summary>Sends an event to all readers, and disconnects any whose buffer is full.</summary>
    public void Tell(DocumentEvent told)
    {
        foreach (var reader in _readers.Values.Where(reader => !reader.Events.TryWrite(told)))
            reader.Events.TryComplete();
    }

    /// <summary>Disconnects a reader.</summary>
    /// <returns>Its session if this was the session's last reader, otherwise null.</returns>
    public string? Remove(Guid id)
    {
        if (!_readers.Remove(id, out var gone))
            return null;
        gone.Events.TryComplete();
        return _readers.Values.Any(reader => string.Equals(reader.Session, gone.Session, StringComparison.Ordinal)) ? null : gone.Session;
    }

    /// <summary>Disconnects all readers.</summary>
    public void End()
    {
        foreach (var reader in _readers.Values)
            reader.Events.TryComplete();
        _readers.Clear();
    }

    private sealed record Reader(string Session, ChannelWriter<DocumentEvent> Events);
}
