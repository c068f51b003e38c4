using System.Globalization;
using System.Text;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;
using Xunit;

namespace ActorDist.Core.Tests.Consensus.Scenarios;

/// <summary>Runs the commands that docs/internals/consensus.md lists, on the replicas n1 to n3 and the spare node n4.</summary>
internal sealed class Scenario
{
    private const int MaxDeliveries = 200;

    private readonly TestCluster _cluster = new(members: 3, spares: 1);
    private readonly List<string> _output = [];
    private (byte[] Body, OpId Id) _lastWrite;

    public IReadOnlyList<Envelope> InFlight => _cluster.Sent;

    /// <summary>Returns the messages that the command delivered or lost, and the answers to clients.</summary>
    public IReadOnlyList<string> Run(string command)
    {
        _output.Clear();
        switch (command.Split(' '))
        {
            case ["deliver"]:
                DeliverUntilQuiet(_ => true);
                break;
            case ["deliver", var from, "->", var to]:
                DeliverUntilQuiet(Link(from, to));
                break;
            case ["deliver", var one, "<->", var other]:
                DeliverUntilQuiet(envelope => Link(one, other)(envelope) || Link(other, one)(envelope));
                break;
            case ["lose", var from, "->", var to]:
                _output.AddRange(_cluster.Sent.FindAll(Link(from, to)).Select(envelope => $"{MessageText.Of(envelope)}  (lost)"));
                _cluster.Sent.RemoveAll(Link(from, to));
                break;
            case [var node, .. var words]:
                RunOn(_cluster[NumberOf(node)], words);
                break;
        }

        ShowAnswers();
        return _output;
    }

    private static int NumberOf(string node) => int.Parse(node.TrimStart('n'), CultureInfo.InvariantCulture);

    private static Predicate<Envelope> Link(string from, string to) =>
        envelope => envelope.From == TestCluster.Id(NumberOf(from)) && envelope.To == TestCluster.Id(NumberOf(to));

    private void RunOn(TestNode node, string[] words)
    {
        switch (words)
        {
            case ["add", var amount]:
                _lastWrite = (RegisterCommand.Increment(long.Parse(amount, CultureInfo.InvariantCulture)), _cluster.NextOperation());
                _cluster.Begin(node.Number, _lastWrite.Body, _lastWrite.Id);
                break;
            case ["retry"]:
                _cluster.Begin(node.Number, _lastWrite.Body, _lastWrite.Id);
                break;
            case ["read"]:
                _cluster.Begin(node.Number, RegisterCommand.Get());
                break;
            case ["replicas", .. var names]:
                Member[] target = [.. names.Select(NumberOf).Select(TestCluster.Member)];
                _cluster.Step(node, outbox => node.Replica.Reconfigure(_cluster.Now, target, _cluster.NextSession(), outbox));
                break;
            case ["timer"]:
                _cluster.FireTimer(node);
                break;
            case ["stall-disk"]:
                node.HoldDisk = true;
                break;
            case ["crash"]:
                node.IsUp = false;
                break;
            case ["restart"]:
                node.HoldDisk = false;
                _cluster.Restart(node);
                break;
            case ["show"]:
                _output.Add(MessageText.Of(node.Store.Load(TestCluster.Key, out _) ?? RegisterRecord.Empty));
                break;
            default:
                Assert.Fail($"Unknown command: {string.Join(' ', words)}");
                break;
        }
    }

    private void DeliverUntilQuiet(Predicate<Envelope> isSelected)
    {
        while (_cluster.Sent.FindIndex(isSelected) is >= 0 and var index)
        {
            Assert.True(_output.Count < MaxDeliveries, "The replicas do not stop sending.");
            var envelope = _cluster.Sent[index];
            _cluster.Sent.RemoveAt(index);
            var isLost = !_cluster[TestCluster.Number(envelope.To)].IsUp;
            _output.Add(MessageText.Of(envelope) + (isLost ? "  (lost)" : ""));
            _cluster.Deliver(envelope);
            ShowAnswers();
        }
    }

    private void ShowAnswers()
    {
        foreach (var node in _cluster.Nodes)
        {
            _output.AddRange(node.Answers.Values.Select(outcome => $"n{node.Number} answers: {Describe(outcome)}"));
            node.Answers.Clear();
        }
    }

    private static string Describe(Outcome outcome)
    {
        if (outcome.Kind != OutcomeKind.Done)
            return outcome.Kind.ToString().ToLowerInvariant();
        var reply = RegisterReply.Decode(outcome.Reply);
        if (reply.Status != RegisterStatus.Ok)
            return reply.Status.ToString();
        return reply.Value.IsEmpty ? $"x={reply.Number}" : $"x={Encoding.UTF8.GetString(reply.Value.Span)}";
    }
}
