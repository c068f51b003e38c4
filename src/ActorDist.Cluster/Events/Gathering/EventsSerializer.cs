using ActorDist.Cluster.Events.Tracing;
using ActorDist.Cluster.Serialization;
using ActorDist.Core.Clocks;
using Akka.Actor;

namespace ActorDist.Cluster.Events.Gathering;

/// <summary>Serializes the messages defined in <c>events.proto</c>.</summary>
internal sealed class EventsSerializer : ProtobufSerializer
{
    /// <summary>Created by Akka.</summary>
    public EventsSerializer(ExtendedActorSystem system)
        : base(system)
    {
        Bind("ep", Schema.Pull.Parser,
            (EventProtocol.Pull m) => new Schema.Pull { Incarnation = m.Incarnation, After = m.After },
            s => new EventProtocol.Pull(s.Incarnation, s.After));
        Bind("eb", Schema.Batch.Parser, (EventProtocol.Batch m) => Encode(m), Decode);
        Bind("to", Schema.TraceRequest.Parser, (TraceSource.Open m) => new Schema.TraceRequest { Id = m.Id, Subjects = { m.Subjects } },
            s => new TraceSource.Open(s.Id, s.Subjects));
        Bind("tr", Schema.TraceRequest.Parser, (TraceSource.Read m) => new Schema.TraceRequest { Id = m.Id }, s => new TraceSource.Read(s.Id));
        Bind("tc", Schema.TraceRequest.Parser, (TraceSource.Close m) => new Schema.TraceRequest { Id = m.Id }, s => new TraceSource.Close(s.Id));
        Bind("ts", Schema.TraceSteps.Parser, (TraceSource.Steps m) => m.Encode(), TraceSource.Steps.Decode);
    }

    /// <inheritdoc />
    public override int Identifier => 1709;

    private static Schema.Batch Encode(EventProtocol.Batch batch)
    {
        var schema = new Schema.Batch { Node = batch.Node, Incarnation = batch.Incarnation, Lamport = batch.Lamport.Time };
        schema.Events.AddRange(batch.Events.Select(e => new Schema.Event
        {
            Sequence = e.Id.Sequence,
            Kind = (int)e.Kind,
            Time = e.Time.UtcTicks,
            Lamport = e.Lamport.Time,
            Subject = e.Subject,
            From = e.From ?? "",
            To = e.To ?? "",
            Detail = e.Detail ?? "",
            Cause = e.Cause.ToString(),
            Fields = EventFieldsEncoding.Encode(e.Fields),
        }));
        return schema;
    }

    /// <summary>Drops event kinds that this version does not know. Readers see them as gaps.</summary>
    private static EventProtocol.Batch Decode(Schema.Batch batch) => new(
        batch.Node,
        batch.Incarnation,
        new LamportClock(batch.Lamport),
        [.. batch.Events.Where(e => EventKinds.IsKnown((EventKind)e.Kind)).Select(e => new NodeEvent(
            new EventId(batch.Node, batch.Incarnation, e.Sequence),
            (EventKind)e.Kind,
            new DateTimeOffset(e.Time, TimeSpan.Zero),
            new LamportClock(e.Lamport),
            e.Subject,
            Text(e.From),
            Text(e.To),
            Text(e.Detail),
            EventId.TryParse(e.Cause, out var cause) ? cause : default)
        {
            Fields = EventFieldsEncoding.Decode(e.Fields),
        })]);

    private static string? Text(string text) => text.Length > 0 ? text : null;
}
