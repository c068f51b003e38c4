using ActorDist.Cluster.Tracing;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;
using static ActorDist.Core.Consensus.RegisterProtocol;

namespace ActorDist.Cluster.Registers.Replication;

/// <summary>Describes consensus messages and records them in open traces.</summary>
internal sealed class RegisterTrace(TraceRecorder traces, ReplicaId self, Func<Configuration> configuration)
{
    public bool IsOn => traces.IsOn;

    /// <summary>The register of a round's message, or null for background traffic.</summary>
    public static RegisterKey? KeyOf(Message message) => message switch
    {
        Prepare prepare => prepare.Key,
        Promise promise => promise.Key,
        Accept accept => accept.Key,
        Accepted accepted => accepted.Key,
        Refused refused => refused.Key,
        Read read => read.Key,
        Sample sample => sample.Key,
        ChosenSample sample => sample.Key,
        _ => null,
    };

    public void Sent(in Envelope envelope) => traces.Sent(NameOf(envelope.To), IfFollowed(envelope));

    public void Sent(ReplicaId to, Schema.Forward forward) => traces.Sent(NameOf(to), Describe(self, forward));

    public void Sent(ReplicaId to, Schema.ForwardReply reply) => traces.Sent(NameOf(to), Describe(to, reply));

    public void Received(ReceivedFrame frame)
    {
        var messages = frame.Messages.Select(IfFollowed)
            .Concat(frame.Forwards.Select(forward => Describe(frame.From, forward))).Concat(frame.Replies.Select(reply => Describe(self, reply)));
        foreach (var message in messages)
            traces.Received(NameOf(frame.From), message, frame.Lamport);
    }

    public void Synced(IEnumerable<RegisterKey> keys)
    {
        foreach (var key in keys)
            traces.Note(key.Text, TraceRecorder.Fsync);
    }

    /// <summary>A ballot as its counter and its proposer: <c>3.n1</c>.</summary>
    public string Describe(Ballot ballot) => ballot == Ballot.None ? "none" : $"{ballot.Counter}.{NameOf(ballot.Replica)}";

    public string Describe(RegisterKey key, ReadOnlyMemory<byte> encoded)
    {
        try
        {
            var state = RegisterState.Decode(encoded);
            return !state.Exists ? "nothing"
                : key.Kind is RegisterStateMachine.KindName ? TraceRecorder.Quote(state.Content.Span)
                : traces.Describers.TryGetValue(key.Kind.ToString(), out var describe) ? describe(key.Text, state.Content)
                : $"version {state.Version}";
        }
        catch (FormatException)
        {
            // A newer node may have written this state. Do not rethrow, because that would stop the engine.
            return "an unknown format";
        }
    }

    public TracedMessage Describe(Envelope envelope, RegisterKey key)
    {
        var about = key.Kind is RegisterStateMachine.KindName ? "" : $" ({key.Kind})";
        var (round, text) = envelope.Message switch
        {
            Prepare m => ($"{m.Ballot}", $"prepare {Describe(m.Ballot)}{about}"),
            Promise m => ($"{m.Ballot}", $"promise {Describe(m.Ballot)}, has {Held(m.Accepted, m.State)}"),
            Accept m => ($"{m.Ballot}", $"accept {Describe(m.Ballot)}: {Describe(key, m.State)}{about}"),
            Accepted m => ($"{m.Ballot}", $"accepted {Describe(m.Ballot)}{about}"),
            Refused m => ($"{m.Ballot}", $"reject {Describe(m.Ballot)}, promised {Describe(m.Promised)}"),
            Read m => ($"{envelope.From} {m.Round}", $"read{about}"),
            Sample m => ($"{envelope.To} {m.Round}", $"has {Held(m.Accepted, m.State)}"),
            ChosenSample m => ($"{envelope.To} {m.Round}", $"has {Held(m.Chosen, m.State)}"),
            ChosenNotice { Registers: [var first, ..] } => ("", $"chosen {Describe(first.Ballot)}"),
            var other => ("", other.GetType().Name),
        };
        return new TracedMessage(key.Text, $"{key} {round}", text, envelope.Message is Prepare or Accept or Read);

        string Held(Ballot ballot, ReadOnlyMemory<byte> state) =>
            ballot == Ballot.None ? "nothing" : $"{(state.IsEmpty ? "the value" : Describe(key, state))} from {Describe(ballot)}";
    }

    private static TracedMessage Describe(ReplicaId origin, Schema.Forward forward) =>
        new(forward.Key, $"forward {origin} {forward.Number}", "forward to the preferred proposer", ExpectsReply: true);

    private static TracedMessage Describe(ReplicaId origin, Schema.ForwardReply reply) =>
        new("", $"forward {origin} {reply.Number}", $"result: {((OutcomeKind)reply.Kind).ToString().ToLowerInvariant()} {reply.Reason}".TrimEnd());

    private TracedMessage? IfFollowed(Envelope envelope) => KeyOf(envelope.Message) is { } key && traces.Follows(key.Text) ? Describe(envelope, key) : null;

    /// <summary>Returns a replica's node name, or names it by its disk if it is outside the replica set.</summary>
    private string NameOf(ReplicaId replica) =>
        configuration() is var current && current.IndexOf(replica) is >= 0 and var index ? current.Members[index].Name : traces.NameOfDisk(replica);
}
