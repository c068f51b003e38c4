using ActorDist.Pbm.Protocol;

namespace ActorDist.Pbm.CommandLine;

/// <summary>
/// A parsed command line. After the command's name, its switches take precedence over pbm's options. Parsing therefore has two phases, and
/// the second needs the node's command definitions.
/// </summary>
internal sealed record Invocation
{
    /// <summary>The built-in palettes, used to distinguish a short host name from a command before connecting.</summary>
    private static readonly string[] Palettes =
    [
        "actor", "autoscale", "backup", "cloud", "cluster", "cluster-sharding", "crdt", "events", "fault", "log", "names", "overview",
        "phi", "quorum", "recipe", "register", "replicas", "system", "txn",
    ];

    public NodeAddress? Address { get; private init; }

    /// <summary>The address as typed, if it has no dot or port and so may be a node's name.</summary>
    public string? Name { get; private init; }

    /// <summary>The file that a line's <c>&gt;</c> or <c>&gt;&gt;</c> sends the output to.</summary>
    public (string File, bool Appends)? Redirect { get; init; }

    /// <summary>The words from the palette's name on.</summary>
    public IReadOnlyList<string> Words { get; private init; } = [];

    public bool Json { get; init; }

    /// <summary>True for <c>--format table</c>, false for <c>--format rows</c>.</summary>
    public bool? Tables { get; init; }

    public bool All { get; init; }

    /// <summary>Whether the exit code tells absent, refused and unknown apart.</summary>
    public bool Outcomes { get; init; }

    public bool Help { get; init; }

    public bool Version { get; init; }

    public TimeSpan? Timeout { get; init; }

    /// <summary>The interval at which to repeat the command, or null to run it once.</summary>
    public TimeSpan? Watch { get; init; }

    public string? Token { get; init; }

    public string? Script { get; init; }

    /// <summary>Whether <c>--</c> has ended pbm's options.</summary>
    public bool IsClosed { get; init; }

    public Invocation WithTimeout(TimeSpan? timeout) => this with { Timeout = timeout };

    public Invocation WithWords(IReadOnlyList<string> words) => this with { Words = words };

    /// <summary>Parses pbm's options and the address, up to the command.</summary>
    /// <exception cref="UsageException">An option is incomplete or out of range.</exception>
    public static Invocation Parse(IReadOnlyList<string> arguments)
    {
        var invocation = new Invocation();
        var i = 0;
        for (; i < arguments.Count; i++)
        {
            var word = arguments[i];
            if (OwnOptions.TryRead(ref invocation, arguments, ref i) || OwnOptions.TryReadScript(ref invocation, arguments, ref i))
                continue;
            if (invocation.IsClosed)
                break;
            if (invocation.Address is null && NodeAddress.TryParse(word, out var address))
                invocation = invocation with { Address = address };
            else if (invocation.Address is null && NodeAddress.Parse(word) is { } host && IsBeforeCommand(arguments, i))
                invocation = invocation with { Address = host, Name = word };
            else if (word.StartsWith('-'))
                throw new UsageException($"unknown option '{word}'; `pbm --help` lists the options");
            else if (word.Contains(':'))
                throw new UsageException($"'{word}' is not an address; write host:port with a port from 1 to 65535");
            else
                break;
        }

        var words = arguments.Skip(i).ToArray();
        if (words is ["help", .. var topic])
            (invocation, words) = (invocation with { Help = true }, topic);
        if (invocation.Script is not null && words.Length > 0)
            throw new UsageException($"-f runs the commands of a file; remove '{words[0]}'");
        return invocation with { Words = words };
    }

    /// <summary>Parses a line from a script or the prompt. A leading <c>pbm</c> is ignored.</summary>
    /// <exception cref="UsageException">A quote is open, or an option is wrong.</exception>
    public static Invocation ParseLine(string line)
    {
        var words = CommandLine.Words.Split(line);
        (string, bool)? redirect = null;
        if (words is [_, .., (">" or ">>") and var arrow, [not '-', ..] file]
            && line[..CommandLine.Words.LastStart(line.TrimEnd())].TrimEnd().EndsWith($" {arrow}", StringComparison.Ordinal))
        {
            (redirect, words) = ((file, arrow is ">>"), [.. words.SkipLast(2)]);
        }

        var invocation = Parse(words is ["pbm", ..] ? [.. words.Skip(1)] : words) with { Redirect = redirect };
        return invocation.Script is null ? invocation : throw new UsageException("-f cannot be used in a script or at the prompt");
    }

    /// <summary>
    /// Parses the rest of the line with the node's command definitions. <see cref="Words"/> then holds the words to send, with each switch
    /// and value separate.
    /// </summary>
    /// <exception cref="UsageException">An option is incomplete, or a value's file cannot be read.</exception>
    public Invocation For(IReadOnlyList<PbmFrames.Palette> palettes)
    {
        var invocation = this;
        var words = new List<string>();
        var i = 0;
        while (i < Words.Count && !(Words[i].StartsWith('-') && Command(palettes, words) is not null))
        {
            if (!OwnOptions.TryRead(ref invocation, Words, ref i))
                words.Add(Words[i]);
            i++;
        }

        // As in "cluster leave n2".
        if (words is ["cluster", "join" or "leave" or "down", _])
            words.Insert(2, "-a");
        var switches = new SwitchReader(Command(palettes, words)?.Arguments ?? []);
        for (; i < Words.Count; i++)
        {
            if (!switches.TryRead(Words, ref i, words) && !OwnOptions.TryRead(ref invocation, Words, ref i))
                words.Add(Words[i]);
        }

        return invocation with { Words = words };
    }

    /// <summary>
    /// Looks for an option's value after the command. Used for connection options, which are needed before the definitions are known.
    /// </summary>
    public string? Behind(string option)
    {
        for (var i = 0; i < Words.Count; i++)
        {
            if (string.Equals(Words[i], option, StringComparison.Ordinal))
                return Words.ElementAtOrDefault(i + 1);
            if (Words[i].StartsWith($"{option}=", StringComparison.Ordinal))
                return Words[i][(option.Length + 1)..];
        }

        return null;
    }

    /// <summary>Whether a word is followed by a complete built-in command, as in <c>pbm node1 cluster show</c>.</summary>
    private static bool IsBeforeCommand(IReadOnlyList<string> arguments, int index)
    {
        if (arguments[index] is "help" or "top" || IsPalette(arguments[index]))
            return false;
        var (options, next) = (new Invocation(), index + 1);
        while (next < arguments.Count && OwnOptions.TryRead(ref options, arguments, ref next))
            next++;
        return arguments.Skip(next).ToArray() switch
        {
            ["-f", ..] => true,
            [] or ["top" or "help", ..] => arguments[index] is ['n', _, ..] name && name.Skip(1).All(char.IsAsciiDigit),
            [var palette, [not '-', ..], ..] => IsPalette(palette),
            _ => false,
        };

        static bool IsPalette(string word) => Palettes.Contains(word, StringComparer.Ordinal);
    }

    private static PbmFrames.Command? Command(IReadOnlyList<PbmFrames.Palette> palettes, List<string> words) => words.Count < 2
        ? null
        : palettes.FirstOrDefault(palette => string.Equals(palette.Name, words[0], StringComparison.Ordinal))?.Find(words.Skip(1));
}
