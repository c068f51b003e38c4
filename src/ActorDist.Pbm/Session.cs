using ActorDist.Pbm.CommandLine;
using ActorDist.Pbm.Output;
using ActorDist.Pbm.Protocol;

namespace ActorDist.Pbm;

/// <summary>What every way of using pbm shares: the console, the environment's defaults, and one connection once it is needed.</summary>
internal sealed class Session(Invocation options, TextWriter output, TextWriter errors) : IAsyncDisposable
{
    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(5);
    private Dictionary<NodeAddress, PbmConnection> _connections = [];
    private bool _isDrawn;

    public LocalCluster Local { get; init; } = LocalCluster.FromEnvironment();

    public TextWriter Output => output;

    public TextWriter Errors => errors;

    private bool IsTerminal => _isDrawn || (ReferenceEquals(output, Console.Out) && !Console.IsOutputRedirected);

    /// <summary>The same session for one answer, which is written elsewhere.</summary>
    public Session Into(TextWriter answer) => new(options, answer, answer) { _connections = _connections, _isDrawn = IsTerminal };

    /// <summary>The connection to the node that a line names, else to that of the command line, the environment or the default.</summary>
    /// <exception cref="UsageException">The environment's address is malformed.</exception>
    /// <exception cref="CannotConnectException">The node cannot be reached, or turned us away.</exception>
    public async Task<PbmConnection> ConnectAsync(Invocation line, CancellationToken cancel)
    {
        var address = line.Address ?? options.Address ?? FromEnvironment();

        // The connection without an address has its own key: a line that names the default address must not get another node.
        var key = address ?? default;
        if (!_connections.TryGetValue(key, out var connection))
        {
            _connections[key] = connection = address is { } given
                ? await OpenAsync(given, line, cancel)
                : await Local.ConnectAsync(candidate => OpenAsync(candidate, line, cancel), errors);
        }

        return connection;
    }

    /// <summary>Runs one line, from the process's arguments, a script or the prompt.</summary>
    /// <returns>An <see cref="ExitCode"/>.</returns>
    /// <exception cref="UsageException">The line makes no sense.</exception>
    public async Task<int> RunAsync(Invocation line, CancellationToken cancel)
    {
        var connection = await ConnectAsync(line, cancel);
        return await RunAsync(connection, line.For(connection.Palettes), cancel);
    }

    /// <summary>The same for a line that has been read for the node's commands.</summary>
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
        using var writer = Writer(line, node: null);
        return await CommandRunner.RunAsync(connection, Merge(line), writer, cancel);
    }

    /// <summary>Opens a connection with the token of the line, of pbm's own options or of the environment.</summary>
    /// <exception cref="CannotConnectException">The node cannot be reached, or turned us away.</exception>
    public async Task<PbmConnection> OpenAsync(NodeAddress address, Invocation line, CancellationToken cancel)
    {
        var timeout = line.Timeout ?? options.Timeout ?? OwnOptions.TimeoutOf(line.Behind("--timeout"));
        var limit = timeout < ConnectTimeout ? timeout.Value : ConnectTimeout;
        try
        {
            var token = line.Token ?? options.Token ?? Environment.GetEnvironmentVariable("ACTORDIST_TOKEN");
            return await PbmConnection.OpenAsync(address, token, limit, cancel);
        }
        catch (CannotConnectException refused) when (refused.IsRefusal && line.Token is null && line.Behind("--token") is not null)
        {
            // Behind the command it may be the command's; only the node's list of commands tells, and the node lets nobody see it without.
            return await PbmConnection.OpenAsync(address, line.Behind("--token"), limit, cancel);
        }
    }

    public AnswerWriter Writer(Invocation line, string? node) =>
        new(output, errors, line.Json || options.Json, node, node is null && IsTerminal);

    public async ValueTask DisposeAsync()
    {
        foreach (var connection in _connections.Values)
            await connection.DisposeAsync();
    }

    private Invocation Merge(Invocation line) => (line.Timeout is null ? line.WithTimeout(options.Timeout) : line) with
    {
        Outcomes = line.Outcomes || options.Outcomes || Environment.GetEnvironmentVariable("PBM_OUTCOMES") is { Length: > 0 },
    };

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
