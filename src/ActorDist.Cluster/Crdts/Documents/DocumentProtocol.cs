using System.Threading.Channels;
using ActorDist.Core.Crdts.Documents;
using Akka.Actor;

namespace ActorDist.Cluster.Crdts.Documents;

/// <summary>The messages about documents.</summary>
internal static class DocumentProtocol
{
    /// <summary>A remote message, serialized by <see cref="DocumentSerializer"/>.</summary>
    public interface IDocumentMessage;

    /// <summary>A local message about one document.</summary>
    public interface ILocal : INoSerializationVerificationNeeded
    {
        /// <summary>The document.</summary>
        string Document { get; }
    }

    /// <summary>Opens the document. The reply is <see cref="Done"/> or <see cref="Refused"/>.</summary>
    public sealed record Open(
        string Document, Guid Reader, string Session, string As, DocumentRevision? Seen, ChannelWriter<DocumentEvent> Events) : ILocal;

    /// <summary>Unsubscribes a reader.</summary>
    public sealed record Close(string Document, Guid Reader) : ILocal;

    /// <summary>An edit; answered by a <see cref="DocumentOutcome"/> or <see cref="Refused"/>.</summary>
    public sealed record Write(string Document, DocumentEdit Edit) : ILocal;

    /// <summary>A cursor moves; answered by <see cref="Done"/> or <see cref="Refused"/>.</summary>
    public sealed record Move(string Document, string Session, string As, int Index) : ILocal;

    /// <summary>The document has no readers left, so its actor can stop.</summary>
    public sealed record Idle(string Document) : ILocal;

    /// <summary>Lists the sessions that have a document open on one node.</summary>
    public sealed record Present(string Document, string Node, IReadOnlyList<DocumentWriter> Writers) : IDocumentMessage;

    /// <summary>The request succeeded.</summary>
    public sealed record Done : INoSerializationVerificationNeeded
    {
        private Done()
        {
        }

        public static Done Instance { get; } = new();
    }

    /// <summary>The request was rejected, and nothing was changed.</summary>
    public sealed record Refused(Exception Reason) : INoSerializationVerificationNeeded
    {
        /// <summary>Creates a rejection for a client error.</summary>
        public static Refused For(CrdtRefusal reason, string message) => new(new CrdtRefusedException(reason, message));
    }
}
