using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Accepting;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;
using Xunit;

namespace ActorDist.Core.Tests.Consensus.Scenarios;

/// <summary>Runs the commands that docs/internals/consensus.md lists, on the replicas n1 to n3 and the spare node n4.</summary>
internal sealed partial class Scenario
{
    private const int MaxDeliveries = 200;

    private static readonly string[] NodeNames = ["n1", "n2", "n3", "n4"];

    private readonly TestCluster _cluster = new(members: 3, spares: 1);
    private readonly List<string> _output = [];
    private (byte[] Body, OpId Id)? _lastWrite;

    public IReadOnlyList<Envelope> InFlight => _cluster.Sent;

    /// <summary>Returns the messages that the command delivered or lost, and the answers to clients.</summary>
    /// <exception cref="FormatException">The command is not valid.</exception>
    public IReadOnlyList<string> Run(string command)
    {
        _output.Clear();
        switch (WordsOf(command))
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
            case ["deliver" or "lose", ..]:
                throw new FormatException("Use 'deliver', 'deliver n1 -> n2', 'deliver n1 <-> n2' or 'lose n1 -> n2'.");
            case [var node, .. var words]:
                RunOn(_cluster[NumberOf(node)], words);
                break;
        }

        ShowAnswers();
        return _output;
    }

    [GeneratedRegex(@"<->|->|-?\w+(-\w+)*|\S", RegexOptions.ExplicitCapture, 10_000)]
    private static partial Regex Word { get; }

    private static string[] WordsOf(string command) => [.. Word.Matches(command.ToLowerInvariant()).Select(word => word.Value)];

    private static int NumberOf(string node)
    {
        var index = Array.IndexOf(NodeNames, node);
        return index >= 0 ? index + 1 : throw new FormatException($"'{node}' is not a node. Use n1, n2, n3 or n4.");
    }

    private static Predicate<Envelope> Link(string from, string to)
    {
        var sender = TestCluster.Id(NumberOf(from));
        var receiver = TestCluster.Id(NumberOf(to));
        return envelope => envelope.From == sender && envelope.To == receiver;
    }

    private void RunOn(TestNode node, string[] words)
    {
        if (!node.IsUp && words is not ["restart" or "show"])
            throw new FormatException($"n{node.Number} has crashed. Use 'n{node.Number} restart' first.");

        switch (words)
        {
            case ["add", var amount]:
                _lastWrite = (RegisterCommand.Increment(long.Parse(amount, CultureInfo.InvariantCulture)), _cluster.NextOperation());
                BeginLastWrite(node);
                break;
            case ["retry"]:
                BeginLastWrite(node);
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
                throw new FormatException("After a node, use add N, retry, read, replicas, timer, stall-disk, crash, restart or show.");
        }
    }

    private void BeginLastWrite(TestNode node)
    {
        var (body, id) = _lastWrite ?? throw new FormatException("There is nothing to retry. Use 'n1 add 1' first.");
        _cluster.Begin(node.Number, body, id);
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
