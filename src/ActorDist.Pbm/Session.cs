using System.Runtime.CompilerServices;
using ActorDist.Pbm.CommandLine;
using ActorDist.Pbm.Output;
using ActorDist.Pbm.Protocol;
using ActorDist.Pbm.Top;

namespace ActorDist.Pbm;

/// <summary>The state shared by single commands, scripts and the prompt: output streams, defaults and lazily opened connections.</summary>
internal sealed class Session(Invocation options, TextWriter output, TextWriter errors) : IAsyncDisposable
{
    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(5);

    /// <summary>Keeps a stream that every node drops from reconnecting in a tight loop.</summary>
    private static readonly TimeSpan FailoverPause = TimeSpan.FromMilliseconds(200);
    private Dictionary<string, PbmConnection> _connections = new(StringComparer.Ordinal);
    private List<PbmConnection> _opened = [];
    private TextWriter? _notes;
    private bool _isDrawn;

    public LocalCluster Local { get; init; } = LocalCluster.FromEnvironment();

    public TextWriter Output => output;

    public TextWriter Errors => errors;

    private bool IsTerminal => _isDrawn || (ReferenceEquals(output, Console.Out) && !Console.IsOutputRedirected);

    /// <summary>Returns a session that shares these connections but writes to other streams.</summary>
    public Session Into(TextWriter answer, TextWriter notes) =>
        new(options, answer, answer) { Local = Local, _connections = _connections, _opened = _opened, _isDrawn = IsTerminal, _notes = notes };

    /// <summary>At the prompt, a line without an address moves to another node after its own is lost.</summary>
    public bool IsInteractive { get; set; }

    /// <summary>The connection for lines without an address.</summary>
    public PbmConnection? Current => _connections.GetValueOrDefault("");

    /// <summary>Connects to the node named by the line, or else by pbm's arguments, the environment or the default.</summary>
    /// <exception cref="UsageException">The environment's address is malformed.</exception>
    /// <exception cref="CannotConnectException">The node is unreachable or rejected the client.</exception>
    public async Task<PbmConnection> ConnectAsync(Invocation line, CancellationToken cancel)
    {
        // Cache the connection of lines without an address under a separate key, so that a line that names a node never gets a different
        // node.
        var key = ReferenceEquals(line, options) ? "" : line.Name ?? line.Address?.ToString() ?? "";
        if (_connections.TryGetValue(key, out var connection) && !(connection.IsLost && IsInteractive))
            return connection;
        if (connection is not null && key is "")
            return _connections[key] = await FailOverAsync(connection, $"{connection.Hello.Node} is gone", line, cancel);

        var (address, name) = line.Address is not null ? (line.Address, line.Name)
            : options.Address is not null ? (options.Address, options.Name)
            : (FromEnvironment(), Environment.GetEnvironmentVariable("PBM_ADDRESS"));
        connection = address is not { } given ? await Local.ConnectAsync((node, stop) => OpenAsync(node, line, stop), errors, cancel)
            : name is null ? await OpenAsync(given, line, cancel)
            : await OpenByNameAsync(name, given, line, cancel);
        _opened.Add(connection);
        return _connections[key] = connection;
    }

    /// <summary>Connects to one of the lost node's peers, or else reconnects to that node.</summary>
    /// <exception cref="CannotConnectException">None answers.</exception>
    public async Task<PbmConnection> FailOverAsync(PbmConnection lost, string reason, Invocation line, CancellationToken cancel)
    {
        var others = (lost.Hello.Nodes ?? []).Where(node => !string.Equals(node.Name, lost.Hello.Node, StringComparison.Ordinal));
        var failures = new List<string>();
        foreach (var node in others.Append(new PbmFrames.Node(lost.Hello.Node ?? "", "", lost.Address.ToString())))
        {
            try
            {
                var next = await OpenNodeAsync(node.Name, node.Pbm, lost, line, cancel);
                var meant = lost.InsteadOf ?? lost.Hello.Node;
                next.InsteadOf = string.Equals(meant, node.Name, StringComparison.Ordinal) ? null : meant;
                _opened.Add(next);
                (_notes ?? errors).WriteLine($"note: {reason}; continuing on {node.Name} at {next.Address}");
                return next;
            }
            catch (CannotConnectException e) when (!e.IsRefusal)
            {
                failures.Add(node.Name);
            }
        }

        throw new CannotConnectException($"{reason}, and no node answers (tried {string.Join(", ", failures)})");
    }

    /// <summary>Runs a stream for which <see cref="StreamPosition.CanResume"/> holds, and moves it to another node if its own is lost.</summary>
    public async IAsyncEnumerable<PbmFrames.Incoming> FollowAsync(
        PbmConnection connection, Invocation line, [EnumeratorCancellation] CancellationToken cancel, Action<PbmConnection>? moved = null)
    {
        var position = new StreamPosition(line.Words);
        for (var words = line.Words; ; words = position.Resume())
        {
            connection.DetectsSilence = true;
            await using var responses = connection.RunAsync(words, cancel, line.Tables == true).GetAsyncEnumerator(cancel);
            while (true)
            {
                try
                {
                    if (!await responses.MoveNextAsync())
                        yield break;
                }
                catch (CannotConnectException lost)
                {
                    await Task.Delay(FailoverPause, cancel);
                    connection = await FailOverAsync(connection, lost.Message, line, cancel);
                    moved?.Invoke(connection);
                    break;
                }

                if (position.Advance(responses.Current))
                    yield return responses.Current;
            }
        }
    }

    /// <summary>Runs one line from the process's arguments, a script or the prompt.</summary>
    /// <returns>An <see cref="ExitCode"/>.</returns>
    /// <exception cref="UsageException">The line is invalid.</exception>
    public async Task<int> RunAsync(Invocation line, CancellationToken cancel)
    {
        var connection = await ConnectAsync(line, cancel);
        var isTop = line.Words is ["top", ..];
        line = (isTop ? line.WithWords([.. TopScreen.Words, .. line.Words.Skip(1)]) : line).For(connection.Palettes);
        if (isTop && IsTerminal && UsesTables(line) && !options.All && line is { Help: false, All: false, Version: false, Redirect: null })
            return await TopScreen.RunAsync(this, connection, line, cancel);
        if (line.Redirect is not var (path, appends))
            return await RunAsync(connection, line, cancel);
        await using var file = OpenOutput(path, appends);
        return await new Session(options, file, errors) { Local = Local, _connections = _connections, _opened = _opened }.RunAsync(connection, line, cancel);
    }

    /// <summary>Runs a line that has already been parsed with the node's command definitions.</summary>
    public async Task<int> RunAsync(PbmConnection connection, Invocation line, CancellationToken cancel)
    {
        if (line.Version)
        {
            output.WriteLine(PbmApp.Version);
            return ExitCode.Ok;
        }

        if (line.Help)
            return ShowHelp(connection, line.Words);
        if (line.Words.Count == 0)
            throw new UsageException("no command given; `pbm help` shows how");
        if (line.Watch is { } interval)
            return await Watching.RunAsync(this, connection, line, interval, isDrawn: IsTerminal && !line.Json && !options.Json, cancel);
        if (line.All || options.All)
            return await AllNodes.RunAsync(this, connection, Merge(line), cancel);
        if (connection.InsteadOf is { } meant && NodeCommands.ActsOnNode(line.Words))
        {
            throw new CannotConnectException($"'{line.Words[0]} {line.Words[1]}' acts on the node that receives it, and {meant} did not answer. "
                + $"Nothing was done. Name the node that you mean: pbm NAME {string.Join(' ', line.Words.Select(Words.Quote))}");
        }

        // A node that has not joined cannot resolve node names, so resolve the seed here.
        if (line.Words is ["cluster", "join", var option, var seed] && NodeCommands.IsAddressSwitch(option) && Local.Find(seed) is { } local)
            line = line.WithWords(["cluster", "join", option, $"{local.Pbm with { Port = local.RemotingPort }}"]);
        using var writer = Writer(line, node: null);
        return await CommandRunner.RunAsync(connection, Merge(line), writer, cancel, failover: this);
    }

    /// <summary>Connects with the token from the line, pbm's options or the environment.</summary>
    /// <exception cref="CannotConnectException">The node is unreachable or rejected the client.</exception>
    public Task<PbmConnection> OpenAsync(NodeAddress address, Invocation line, CancellationToken cancel) =>
        OpenAsync(address, listedBy: null, line, cancel);

    /// <summary>Connects to an address. If another node listed it, it must lead to that node's cluster.</summary>
    /// <exception cref="CannotConnectException">The node is unreachable, is in another cluster, or rejected the client.</exception>
    public async Task<PbmConnection> OpenAsync(NodeAddress address, PbmConnection? listedBy, Invocation line, CancellationToken cancel)
    {
        var timeout = line.Timeout ?? options.Timeout ?? OwnOptions.TimeoutOf(line.Behind("--timeout"));

        // Allow a long timeout only for an address that the user chose, so that a dead fallback node does not delay the next one.
        var isChosen = (line.Address ?? options.Address ?? FromEnvironment()) == address;
        var limit = timeout is { } given && (isChosen || given < ConnectTimeout) ? given : ConnectTimeout;
        try
        {
            var token = line.Token ?? options.Token ?? EnvironmentToken.Read(Environment.GetEnvironmentVariable);
            return await OpenWithAsync(token);
        }
        catch (CannotConnectException refused) when (refused.IsRefusal && line.Token is null && line.Behind("--token") is not null)
        {
            // A --token after the command may be that command's own switch. The definitions that would settle this require authentication,
            // so try it only after a rejection.
            return await OpenWithAsync(line.Behind("--token"));
        }

        Task<PbmConnection> OpenWithAsync(string? token) => listedBy is null
            ? PbmConnection.OpenAsync(address, token, limit, cancel)
            : ExpectedCluster.Of(listedBy).OpenAsync(address, token, limit, cancel);
    }

    public AnswerWriter Writer(Invocation line, string? node) =>
        new(output, errors, line.Json || options.Json, node, node is null && IsTerminal) { Notes = _notes, Aligns = UsesTables(line) };

    public async ValueTask DisposeAsync()
    {
        foreach (var connection in _opened)
            await connection.DisposeAsync();
    }

    /// <summary>A name means a node of the session's cluster, else of the local cluster, else a host, else a node that PBM_ADDRESS knows.</summary>
    private async Task<PbmConnection> OpenByNameAsync(string name, NodeAddress host, Invocation line, CancellationToken cancel)
    {
        var isRemote = FromEnvironment() is { } chosen && chosen != host && !Local.Has(chosen) && Local.Find(chosen.Host) is null;
        if (!isRemote && Listed(Current) is null && Local.IsElsewhere(name))
            Local.Announce(errors);
        if (Listed(Current) is { } peer)
            return await OpenNodeAsync(name, peer, Current, line, cancel);
        if (!isRemote && Local.Find(name) is { } local)
            return await OpenNodeAsync(name, local.Pbm.ToString(), listedBy: null, line, cancel);
        try
        {
            return await OpenAsync(host, line, cancel);
        }
        catch (CannotConnectException e) when (!e.IsRefusal && isRemote)
        {
            await using var directory = await OpenAsync(FromEnvironment()!.Value, line, cancel);
            if (Listed(directory) is not { } listed)
                throw;
            return await OpenNodeAsync(name, listed, directory, line, cancel);
        }

        string? Listed(PbmConnection? by) => by?.Hello.Nodes?.FirstOrDefault(node => string.Equals(node.Name, name, StringComparison.Ordinal))?.Pbm;
    }

    private async Task<PbmConnection> OpenNodeAsync(
        string name, string address, PbmConnection? listedBy, Invocation line, CancellationToken cancel)
    {
        var parsed = NodeAddress.Parse(address) ?? throw new CannotConnectException($"{name} has no command port");
        var connection = await OpenAsync(parsed, listedBy, line, cancel);
        if (string.Equals(connection.Hello.Node, name, StringComparison.Ordinal))
            return connection;
        await connection.DisposeAsync();
        throw new CannotConnectException($"{address} is {connection.Hello.Node}, not {name}");
    }

    private static StreamWriter OpenOutput(string path, bool appends)
    {
        try
        {
            return new StreamWriter(path, appends) { AutoFlush = true };
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new UsageException($"cannot write '{path}': {e.Message}");
        }
    }

    private Invocation Merge(Invocation line) => (line.Timeout is null ? line.WithTimeout(options.Timeout) : line) with
    {
        Outcomes = line.Outcomes || options.Outcomes || Environment.GetEnvironmentVariable("PBM_OUTCOMES") is { Length: > 0 },
        Tables = UsesTables(line),
    };

    private bool UsesTables(Invocation line) => !line.Json && !options.Json && (line.Tables ?? options.Tables
        ?? (Environment.GetEnvironmentVariable("PBM_FORMAT") is { Length: > 0 } format ? OwnOptions.IsTable("PBM_FORMAT", format)
            : IsTerminal));

    private int ShowHelp(PbmConnection connection, IReadOnlyList<string> words)
    {
        if (words.Count == 0)
        {
            output.Write(HelpText.Of(connection.Palettes));
            return ExitCode.Ok;
        }

        var palette = connection.Palettes.FirstOrDefault(p => string.Equals(p.Name, words[0], StringComparison.Ordinal))
            ?? throw new UsageException($"unknown palette '{words[0]}'; known: {string.Join(", ", connection.Palettes.Select(p => p.Name))}");
        if (words.Count == 1)
        {
            output.Write(HelpText.Of(palette));
            return ExitCode.Ok;
        }

        var command = palette.Find(words.Skip(1)) ?? throw new UsageException(
            $"unknown command '{string.Join(' ', words)}'; known: {string.Join(", ", palette.Commands.Select(c => c.Name))}");
        output.Write(HelpText.Of(palette, command));
        return ExitCode.Ok;
    }

    private static NodeAddress? FromEnvironment() =>
        Environment.GetEnvironmentVariable("PBM_ADDRESS") is not { Length: > 0 } text ? null
        : NodeAddress.Parse(text) is { } address ? address
        : throw new UsageException($"the environment's PBM_ADDRESS is '{text}'; write host:port");
}
