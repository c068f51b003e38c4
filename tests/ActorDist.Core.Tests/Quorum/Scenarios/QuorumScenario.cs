using System.Globalization;
using System.Text;
using ActorDist.Core.Quorum;

namespace ActorDist.Core.Tests.Quorum.Scenarios;

/// <summary>Runs commands on one key with n=3, r=2 and w=2. Its replicas are n1 to n3, and n4 is its fallback.</summary>
internal sealed class QuorumScenario
{
    private const string Usage =
        "Use 'n1 get', 'n1 put VALUE [sloppy]', 'n1 isolate', 'n1 suspect', 'n1 return', 'deliver', 'wait MS' or 'show'.";

    private readonly QuorumCluster _cluster = new(members: 4);
    private readonly Dictionary<int, ContextToken?> _lastRead = [];
    private readonly HashSet<int> _isolated = [];
    private readonly List<string> _output = [];
    private readonly QuorumKey _key;

    public QuorumScenario()
    {
        _key = Enumerable.Range(0, 1000).Select(number => new QuorumKey($"test/{number}"))
            .First(key => _cluster.Order(key) is [1, 2, 3, 4]);
        _cluster.Drop = envelope =>
        {
            ShowAnswers();
            var isLost = _isolated.Overlaps([QuorumCluster.Number(envelope.From), QuorumCluster.Number(envelope.To)]);
            _output.Add(QuorumText.Of(envelope) + (isLost ? "  (lost)" : ""));
            return isLost;
        };
    }

    /// <summary>Returns the messages that the command delivered or lost, and the answers to clients.</summary>
    /// <exception cref="FormatException">The command is not valid.</exception>
    public IReadOnlyList<string> Run(string command)
    {
        _output.Clear();
        switch (command.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries))
        {
            case []:
                break;
            case ["deliver"]:
                _cluster.DeliverAll();
                break;
            case ["wait", var milliseconds]:
                _cluster.Pass(long.Parse(milliseconds, CultureInfo.InvariantCulture));
                break;
            case ["show"]:
                _cluster.Nodes.ForEach(ShowCopies);
                break;
            case [['n', >= '1' and <= '4' and var digit], .. var words]:
                RunOn(digit - '0', words);
                break;
            default:
                throw new FormatException(Usage);
        }

        ShowAnswers();
        return _output;
    }

    private void RunOn(int node, string[] words)
    {
        switch (words)
        {
            case ["get"]:
                _cluster.Begin(node, new QuorumRequest(_key, QuorumOperation.Get, Tag: null) { Sloppy = false });
                break;
            case ["put", var value, .. ([] or ["sloppy"]) and var options]:
                _cluster.Begin(node, new QuorumRequest(_key, QuorumOperation.Put, Tag: null)
                {
                    Value = Encoding.UTF8.GetBytes(value),
                    Context = _lastRead.GetValueOrDefault(node),
                    Sloppy = options is ["sloppy"],
                });
                break;
            case ["isolate"]:
                _isolated.Add(node);
                break;
            case ["suspect"]:
                _cluster.Believe(isReachable: false, node);
                break;
            case ["return"]:
                _isolated.Remove(node);
                _cluster.Believe(isReachable: true, node);
                break;
            default:
                throw new FormatException(Usage);
        }
    }

    private void ShowCopies(QuorumNode node)
    {
        if (node.Store.Load(hintFor: null, _key, out _) is { } own)
            _output.Add($"n{node.Number} has {QuorumText.Of(own.Object)}");
        foreach (var primary in _cluster.Nodes.Select(each => each.Number))
        {
            if (node.Store.Load(QuorumCluster.Id(primary), _key, out _) is { } hint)
                _output.Add($"n{node.Number} has {QuorumText.Of(hint.Object)} as a hint for n{primary}");
        }
    }

    private void ShowAnswers()
    {
        foreach (var node in _cluster.Nodes)
        {
            foreach (var (request, outcome) in node.Answers)
            {
                var isRead = request.Operation == QuorumOperation.Get;
                if (isRead)
                    _lastRead[node.Number] = outcome.Context;
                var values = isRead ? $", {string.Join(" + ", QuorumCluster.Texts(outcome))}" : "";
                _output.Add($"n{node.Number} answers: {outcome.Kind.ToString().ToLowerInvariant()}{values}");
            }

            node.Answers.Clear();
        }
    }
}
