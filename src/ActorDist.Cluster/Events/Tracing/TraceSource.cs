using ActorDist.Cluster.Events.Gathering;
using ActorDist.Cluster.Tracing;
using Akka.Actor;

namespace ActorDist.Cluster.Events.Tracing;

/// <summary>Lets other nodes open, read and close traces on this one.</summary>
internal sealed class TraceSource : ReceiveActor, IWithTimers
{
    public const string Name = "event-traces";

    /// <summary>Closes the trace of a node that died. It exceeds the longest timeout of an operation.</summary>
    public static readonly TimeSpan Lifetime = TimeSpan.FromSeconds(90);

    public TraceSource(TraceRecorder recorder)
    {
        Receive<Open>(open =>
        {
            Timers.StartSingleTimer(open.Id, new Close(open.Id), Lifetime);
            Sender.Tell(new Steps(recorder.Open(open.Id, open.Subjects) ? [] : null));
        });
        Receive<Read>(read => Sender.Tell(new Steps(recorder.Read(read.Id))));
        Receive<Close>(close =>
        {
            Timers.Cancel(close.Id);
            recorder.Close(close.Id);
        });
    }

    public ITimerScheduler Timers { get; set; } = null!;

    public sealed record Open(string Id, IReadOnlyList<string> Subjects) : EventProtocol.IEventMessage;

    public sealed record Read(string Id) : EventProtocol.IEventMessage;

    public sealed record Close(string Id) : EventProtocol.IEventMessage;

    /// <summary>The reply to <see cref="Open"/> and <see cref="Read"/>. It holds null if the trace is not open.</summary>
    public sealed record Steps(TraceStep[]? Items) : EventProtocol.IEventMessage
    {
        public static Steps Decode(Schema.TraceSteps steps) => new(!steps.IsOpen ? null :
        [
            .. steps.Items.Select(step => new TraceStep(
                (StepKind)step.Kind, new TracedMessage(step.Subject, step.Exchange, step.Text, step.ExpectsReply),
                step.Peer, step.Lamport, step.SenderLamport, step.Time)),
        ]);

        public Schema.TraceSteps Encode() => new()
        {
            IsOpen = Items is not null,
            Items =
            {
                (Items ?? []).Select(step => new Schema.TraceStep
                {
                    Kind = (int)step.Kind,
                    Subject = step.Message.Subject,
                    Exchange = step.Message.Exchange,
                    Text = step.Message.Text,
                    ExpectsReply = step.Message.ExpectsReply,
                    Peer = step.Peer,
                    Lamport = step.Lamport,
                    SenderLamport = step.SenderLamport,
                    Time = step.Ticks,
                }),
            },
        };
    }
}
