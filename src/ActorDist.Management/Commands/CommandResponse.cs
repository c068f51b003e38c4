using ActorDist.Management.Commands;

namespace ActorDist.Cluster.Commands;

/// <summary>
/// One answer to a command. A command is answered by any number of responses of which only the last is <see cref="Final"/>. Responses
/// go from a handler to the client session in the same process and are never sent between nodes.
/// </summary>
public class CommandResponse
{
    private Func<string?>? _terminalText;

    /// <summary>Creates a response.</summary>
    /// <param name="msg">Lines of text, without a trailing line feed.</param>
    /// <param name="final">Whether this is the command's last response.</param>
    /// <param name="data">The structured result. See <see cref="Data"/>.</param>
    /// <param name="progress">The progress, for a response that reports nothing else.</param>
    public CommandResponse(string msg, bool final = true, object? data = null, CommandProgress? progress = null)
    {
        Msg = msg;
        Final = final;
        Data = data;
        Progress = progress;
    }

    /// <summary>The end of a stream: final and without text.</summary>
    public static CommandResponse Empty { get; } = new("");

    /// <summary>The response text, with rows separated by line feeds.</summary>
    public string Msg { get; private set; }

    /// <summary>True for the last response of a command.</summary>
    public bool Final { get; }

    /// <summary>True when the command failed or was refused; <see cref="Msg"/> says why.</summary>
    public virtual bool IsError => false;

    /// <summary>
    /// The object that <c>--json</c> serializes, with camelCase names, instead of printing <see cref="Msg"/>. Null for a text-only
    /// response.
    /// </summary>
    public object? Data { get; }

    /// <summary>Set on responses that only report progress; the text is then empty.</summary>
    public CommandProgress? Progress { get; }

    /// <summary>The end of <see cref="Msg"/> that is a remark and not a row. pbm prints it on standard error.</summary>
    internal string? Note { get; private init; }

    /// <summary>Whether <see cref="Msg"/> is already laid out for a terminal.</summary>
    internal bool IsFormatted { get; private set; }

    /// <summary>Adds a text for terminals. Unlike <see cref="Msg"/>, which scripts parse, it may change in any release.</summary>
    /// <param name="text">Runs outside the handler, so it may use only immutable data. It returns null to keep <see cref="Msg"/>.</param>
    internal CommandResponse OnTerminal(Func<string?> text)
    {
        var copy = (CommandResponse)MemberwiseClone();
        copy._terminalText = text;
        return copy;
    }

    /// <summary>The response with the text of <see cref="OnTerminal"/>, if it has one.</summary>
    internal CommandResponse ForTerminal()
    {
        if (_terminalText?.Invoke() is not { } text)
            return this;
        var copy = (CommandResponse)MemberwiseClone();
        (copy.Msg, copy.IsFormatted) = (TextTable.Lines(text, Note), true);
        return copy;
    }

    /// <summary>A final response of rows, followed by a note unless that is null.</summary>
    internal static CommandResponse Rows(IEnumerable<string> rows, string? note, object data) =>
        new(string.Join('\n', note is null ? rows : rows.Append(note)), data: data) { Note = note };

    /// <summary>A note within a stream.</summary>
    internal static CommandResponse Remark(string note, object data) => new(note, final: false, data) { Note = note };

    /// <summary>A response that only reports progress.</summary>
    public static CommandResponse ProgressOf(long done, long total, string label) =>
        new("", final: false, progress: new CommandProgress(done, total, label));
}
