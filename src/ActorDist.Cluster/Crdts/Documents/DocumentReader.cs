using System.Threading.Channels;
using ActorDist.Core.Clocks;
using Akka.Actor;

namespace ActorDist.Cluster.Crdts.Documents;

/// <summary>A subscription to an open document. Dispose it to close the document.</summary>
internal sealed class DocumentReader : IDisposable
{
    /// <summary>The maximum number of unread events. A reader that exceeds it is disconnected.</summary>
    internal const int MaxWaiting = 1024;

    private readonly Guid _id = Guid.NewGuid();
    private readonly string _document;
    private readonly IActorRef _directory;
    private readonly Channel<DocumentEvent> _events = Channel.CreateBounded<DocumentEvent>(MaxWaiting);

    internal DocumentReader(string document, IActorRef directory) => (_document, _directory) = (document, directory);

    /// <summary>
    /// The events, starting with the full text or the changes since the last seen revision. If the reader falls behind, the channel
    /// completes and the document must be reopened.
    /// </summary>
    public ChannelReader<DocumentEvent> Events => _events.Reader;

    /// <summary>An unused origin for the IDs of this reader's insertions.</summary>
    internal Origin Author { get; init; }

    /// <inheritdoc />
    public void Dispose() => _directory.Tell(new DocumentProtocol.Close(_document, _id), ActorRefs.NoSender);

    internal DocumentProtocol.Open Opening(string session, string writer, Core.Crdts.Documents.DocumentRevision? seen) =>
        new(_document, _id, session, writer, seen, _events.Writer);
}
