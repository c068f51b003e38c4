using System.Text;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Accepting;
using ActorDist.Core.StateMachines;
using static ActorDist.Core.Consensus.RegisterProtocol;

namespace ActorDist.Core.Tests.Consensus.Scenarios;

/// <summary>Formats messages for the scenario files.</summary>
internal static class MessageText
{
    public static string Of(Envelope envelope) =>
        $"{Name(envelope.From)} -> {Name(envelope.To)}  {envelope.Message.GetType().Name} {Fields(envelope.Message)}".TrimEnd();

    public static string Of(RegisterRecord record) =>
        $"promised {Of(record.Promised)}, has {State(TestCluster.Key, record.Accepted, record.State)}";

    private static string Fields(Message message) => message switch
    {
        Prepare prepare => Of(prepare.Ballot),
        Promise promise => $"{Of(promise.Ballot)}, has {State(promise.Key, promise.Accepted, promise.State)}",
        Accept accept => State(accept.Key, accept.Ballot, accept.State),
        Accepted accepted => Of(accepted.Ballot),
        Refused refused => $"{Of(refused.Ballot)}, promised {Of(refused.Promised)}",
        Sample sample => State(sample.Key, sample.Accepted, sample.State),
        ChosenSample sample => State(sample.Key, sample.Chosen, sample.State),
        ChosenNotice notice => string.Join(", ", notice.Registers.Select(register => Of(register.Ballot))),
        Install install => install.Configuration.ToString(),
        Installed installed => $"epoch {installed.Epoch}",
        Fenced fenced => fenced.Configuration.ToString(),
        Page page => string.Join(", ", page.Registers.Select(register => State(register.Key, register.Accepted, register.State))),
        CopyReport report => report.Progress.Done ? "done" : "not done",
        _ => "",
    };

    private static string State(RegisterKey key, Ballot accepted, ReadOnlyMemory<byte> state)
    {
        if (accepted == Ballot.None)
            return "nothing";
        if (state.IsEmpty)
            return $"the reader's own state at {Of(accepted)}";
        if (key != TestCluster.Key)
            return $"a replica set at {Of(accepted)}";
        return $"x={Encoding.UTF8.GetString(RegisterState.Decode(state).Content.Span)} at {Of(accepted)}";
    }

    private static string Of(Ballot ballot)
    {
        if (ballot == Ballot.None)
            return "nothing";
        var restarts = ballot.Incarnation > 1 ? $"#{ballot.Incarnation}" : "";
        return $"{ballot.Counter}@{Name(ballot.Replica)}{restarts}";
    }

    private static string Name(ReplicaId replica) => $"n{TestCluster.Number(replica)}";
}
