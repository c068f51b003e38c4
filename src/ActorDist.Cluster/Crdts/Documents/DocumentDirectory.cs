using Akka.Actor;

namespace ActorDist.Cluster.Crdts.Documents;

/// <summary>Keeps one child actor per document that is open on this node, and stops idle ones.</summary>
internal sealed class DocumentDirectory : ReceiveActor
{
    /// <summary>The actor's name under /user. Other nodes send presence updates to it.</summary>
    public const string Name = "documents";

    /// <summary>The maximum number of open documents per node.</summary>
    public const int MaxOpen = 256;

    private readonly Dictionary<string, IActorRef> _open = new(StringComparer.Ordinal);

    public DocumentDirectory(Func<string, Props> document)
    {
        Receive<DocumentProtocol.Open>(open => Open(open, document));
        Receive<DocumentProtocol.Idle>(idle => Remove(idle.Document, Sender));
        Receive<DocumentProtocol.ILocal>(Forward);
        Receive<DocumentProtocol.Present>(present => _open.GetValueOrDefault(present.Document)?.Tell(present));
        Receive<Terminated>(ended =>
        {
            if (_open.FirstOrDefault(pair => pair.Value.Equals(ended.ActorRef)).Key is { } document)
                _open.Remove(document);
        });
    }

    public static Props Props(Func<string, Props> document) =>
        Akka.Actor.Props.Create(() => new DocumentDirectory(document)).WithDeploy(Deploy.Local);

    private void Open(DocumentProtocol.Open open, Func<string, Props> document)
    {
        if (!_open.TryGetValue(open.Document, out var actor))
        {
            if (_open.Count == MaxOpen)
            {
                Sender.Tell(new DocumentProtocol.Refused(new CrdtUnansweredException(
                    $"this node has reached its limit of {MaxOpen} open documents; use another node")));
                return;
            }

            _open.Add(open.Document, actor = Context.Watch(Context.ActorOf(document(open.Document))));
        }

        actor.Forward(open);
    }

    private void Forward(DocumentProtocol.ILocal message)
    {
        if (_open.TryGetValue(message.Document, out var actor))
            actor.Forward(message);
        else if (message is not DocumentProtocol.Close)
            Sender.Tell(DocumentProtocol.Refused.For(CrdtRefusal.NotFound, $"document '{message.Document}' is not open on this node; open its event stream first"));
    }

    private void Remove(string document, IActorRef actor)
    {
        // PoisonPill lets the actor first process the messages already forwarded to it.
        if (_open.TryGetValue(document, out var open) && open.Equals(actor) && _open.Remove(document))
            actor.Tell(PoisonPill.Instance);
    }
}
