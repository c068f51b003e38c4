using System.Text.Json.Nodes;
using ActorDist.Course.Maelstrom.Protocol;

namespace ActorDist.Course.Maelstrom.Nodes;

/// <summary>A node under test, across restarts.</summary>
internal sealed class TestedNode(string name, NodePlace place)
{
    private const int LinesShown = 12;
    private static readonly TimeSpan InitTimeout = TimeSpan.FromSeconds(10);

    private readonly Queue<string> _lastErrors = new();
    private INodeProcess? _process;
    private Life _life = new();

    /// <summary>Its name.</summary>
    public string Name => name;

    /// <summary>Whether the process is running or paused.</summary>
    public bool IsThere => _process is { Ended.IsCompleted: false };

    /// <summary>Starts nodes together. Every init is answered before any node gets the workload's first message.</summary>
    public static async Task StartAsync(IReadOnlyList<TestedNode> nodes, CancellationToken cancellation)
    {
        foreach (var node in nodes)
            node.Launch();
        await Task.WhenAll(nodes.Select(node => node.InitAsync(cancellation)));
        await Task.WhenAll(nodes.Select(node => node.IntroduceAsync(cancellation)));
    }

    /// <summary>Kills the node with SIGKILL and ends all pending requests to it.</summary>
    public async Task KillAsync()
    {
        _life.MayEnd = true;
        place.Exchange.Disconnect(name);
        if (_process is { } process)
            await process.KillAsync();
    }

    /// <summary>Sends SIGSTOP. Returns false if the node has exited.</summary>
    public async Task<bool> PauseAsync(CancellationToken cancellation) => _process is { } process && await process.PauseAsync(cancellation);

    /// <summary>SIGCONT.</summary>
    public void Resume() => _process?.Resume();

    private void Launch()
    {
        var life = _life = new Life();
        _process = place.Launch(line => Hear(line, ++life.Lines, life), KeepErrorsAsync);
        place.Exchange.Connect(name, _process.Write);
        _ = WatchAsync(_process, life);
    }

    private async Task InitAsync(CancellationToken cancellation)
    {
        var init = new JsonObject
        {
            ["type"] = "init",
            ["node_id"] = name,
            ["node_ids"] = new JsonArray([.. place.Nodes.Select(node => JsonValue.Create(node))]),
        };
        if (!await TellAsync(init, cancellation))
        {
            place.Complaints.Raise(
                NodeTestResult.Running,
                $"{name} did not answer init within {InitTimeout.TotalSeconds:0} s. It printed {_life.Lines} lines on standard output. "
                + "A node reads one message per line from standard input. It must answer {\"type\": \"init\", \"msg_id\": 1, ...} with the body "
                + "{\"type\": \"init_ok\", \"in_reply_to\": 1} and flush that line." + LastErrors());
        }
    }

    private async Task IntroduceAsync(CancellationToken cancellation)
    {
        if (place.Complaints.First is null && place.Introduction() is { } introduction && !await TellAsync(introduction, cancellation))
        {
            var type = introduction["type"];
            place.Complaints.Raise(
                NodeTestResult.Running, $"{name} did not answer {type} with {type}_ok within {InitTimeout.TotalSeconds:0} s.{LastErrors()}");
        }

        place.Exchange.AdmitClients(name);
    }

    /// <summary>Sends a setup request. Returns false only on a timeout, because an exit or a wrong reply is reported separately.</summary>
    private async Task<bool> TellAsync(JsonObject request, CancellationToken cancellation)
    {
        try
        {
            var answer = await place.Exchange.AskAsync(place.Exchange.NewClient(), name, 1, request, InitTimeout, cancellation);
            var expected = $"{request["type"]}_ok";
            if (answer is not null && !string.Equals(answer["type"]?.ToString(), expected, StringComparison.Ordinal))
                place.Complaints.Raise(
                    NodeTestResult.Protocol,
                    $"{name} answered {request["type"]} with {Message.Shown(answer.ToJsonString())} instead of {expected}.");
            return answer is not null || !IsThere || _life.MayEnd || cancellation.IsCancellationRequested;
        }
        catch (NodeDownException)
        {
            return true;
        }
    }

    private void Hear(string line, int number, Life life)
    {
        if (string.IsNullOrWhiteSpace(line))
            return;
        try
        {
            var message = Message.Parse(line.TrimStart('\uFEFF'));
            if (!place.Exchange.Send(name, message))
            {
                place.Complaints.Raise(
                    NodeTestResult.Protocol, $"{name} sent a message to \"{message.Destination}\" in line {number} of its standard output, but no node, client or service has that name.");
            }
        }
        catch (FormatException wrong)
        {
            // A kill can truncate the last line, which is not a protocol error.
            if (!life.MayEnd)
                place.Complaints.Raise(NodeTestResult.Protocol, $"{name} violated the protocol: line {number} of its standard output {wrong.Message}.");
        }
    }

    private async Task KeepErrorsAsync(TextReader errors)
    {
        await using var log = new StreamWriter(Path.Combine(place.LogFolder, $"{name}.log"), append: true);
        while (await errors.ReadLineAsync() is { } line)
        {
            await log.WriteLineAsync(line);
            await log.FlushAsync();
            place.ShowError?.Invoke(name, line);
            lock (_lastErrors)
            {
                _lastErrors.Enqueue(Message.Shown(line));
                if (_lastErrors.Count > LinesShown)
                    _lastErrors.Dequeue();
            }
        }
    }

    private async Task WatchAsync(INodeProcess process, Life life)
    {
        var code = await process.Ended;
        if (life.MayEnd)
            return;
        place.Exchange.Disconnect(name);
        place.Complaints.Raise(
            NodeTestResult.Running, $"{name} exited with code {code}. A node must run until it is killed.{LastErrors()}");
    }

    private string LastErrors()
    {
        lock (_lastErrors)
        {
            return _lastErrors.Count == 0
                ? " Its standard error was empty."
                : $" The last lines of its standard error, from {Path.Combine(place.LogFolder, $"{name}.log")}:\n  {string.Join("\n  ", _lastErrors)}";
        }
    }

    /// <summary>The state of one incarnation, so that callbacks of an old process cannot affect its successor.</summary>
    private sealed class Life
    {
        /// <summary>Whether it was killed by the test.</summary>
        public volatile bool MayEnd;

        /// <summary>How many lines it has printed on standard output.</summary>
        public int Lines { get; set; }
    }
}

/// <summary>The environment shared by all nodes of a test.</summary>
/// <param name="Launch">Starts the program.</param>
/// <param name="Nodes">All node names.</param>
/// <param name="Introduction">Creates the workload's setup message, sent after init.</param>
/// <param name="Exchange">Routes messages.</param>
/// <param name="Complaints">Collects fatal node errors.</param>
/// <param name="LogFolder">Receives the nodes' standard error.</param>
/// <param name="ShowError">An optional callback for each line of standard error.</param>
internal sealed record NodePlace(
    NodeLauncher Launch,
    IReadOnlyList<string> Nodes,
    Func<JsonObject?> Introduction,
    Exchange Exchange,
    Complaints Complaints,
    string LogFolder,
    Action<string, string>? ShowError);
