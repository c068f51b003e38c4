using System.Text;
using System.Text.Json;
using ActorDist.Management.Commands;
using ActorDist.Pbm.Protocol;

namespace ActorDist.Pbm.Output;

/// <summary>
/// Prints one command's responses as rows or JSON. If a node name is given, each line includes it, to distinguish the output of several
/// nodes.
/// </summary>
internal sealed class AnswerWriter(TextWriter output, TextWriter errors, bool json, string? node, bool isTerminal) : IDisposable
{
    private ProgressBar? _bar;

    /// <summary>Receives notes instead of the error stream.</summary>
    public TextWriter? Notes { get; init; }

    /// <summary>Whether to align the rows that the node has not laid out.</summary>
    public bool Aligns { get; init; }

    public void Write(PbmFrames.Incoming response)
    {
        if (response is { Note: { } note, Msg: { } whole } && whole.EndsWith(note, StringComparison.Ordinal))
        {
            Write(response with { Note = null, Msg = whole[..^note.Length].TrimEnd('\n') });
            if (!json || response.Error == true)
                WriteRows(Notes ?? errors, note);
            return;
        }

        if (response.Progress is { } progress)
        {
            if (json)
                WriteJson(w => WriteProgress(w, progress));
            else if (isTerminal)
                (_bar ??= new ProgressBar()).Show(progress);
            return;
        }

        if (response.Final == true || response.Msg is { Length: > 0 })
            Dispose(); // a row would be drawn over by a live bar
        if (response is { Error: true, Msg: null or "", Data: null })
            return; // only sets the exit code of a command that has printed its result
        if (response.Error == true)
            Error(response.Msg ?? "", response.Data, response.Formatted);
        else if (json)
            WriteAnswer(response);
        else if (response.Msg is { Length: > 0 } text)
            WriteRows(output, text, response.Formatted);

        // Tables and JSON say this themselves. A row cannot, because scripts rely on its format.
        if (json || response.Formatted)
            return;
        if (HasFlag(response.Data, "isRepeat"))
            Remark("note: this request is a repeat and was not applied again");
        if (HasFlag(response.Data, "bypassedOwner"))
            Remark("note: this request bypassed its unavailable owner, so the row names the node that ran it");
    }

    public void Error(string message, JsonElement? data = null, bool isFormatted = false)
    {
        if (json)
        {
            WriteJson(w =>
            {
                w.WriteString("error", message);
                if (data is not { } facts)
                    return;
                w.WritePropertyName("data");
                facts.WriteTo(w);
            });
        }
        else
        {
            WriteRows(errors, $"error: {message}", isFormatted);
        }
    }

    /// <summary>Prints text for the user on the error stream, unless it is null.</summary>
    public void Remark(string? text)
    {
        if (text is null)
            return;
        Dispose();
        WriteRows(Notes ?? errors, text, isFormatted: true);
    }

    public void Dispose()
    {
        _bar?.Dispose();
        _bar = null;
    }

    private static bool HasFlag(JsonElement? data, string name) =>
        data is { ValueKind: JsonValueKind.Object } facts && facts.TryGetProperty(name, out var flag)
        && flag.ValueKind == JsonValueKind.True;

    private void WriteAnswer(PbmFrames.Incoming response)
    {
        if (response.Data is not { } data)
        {
            if (response.Msg is { Length: > 0 } text)
                WriteJson(w => w.WriteString("message", text));
        }
        else if (node is null)
        {
            output.WriteLine(data.GetRawText());
        }
        else
        {
            WriteJson(w =>
            {
                w.WritePropertyName("data");
                data.WriteTo(w);
            });
        }
    }

    private static void WriteProgress(Utf8JsonWriter writer, PbmFrames.Progress progress)
    {
        writer.WriteStartObject("progress");
        writer.WriteNumber("done", progress.Done);
        writer.WriteNumber("total", progress.Total);
        writer.WriteString("label", progress.Label);
        writer.WriteEndObject();
    }

    private void WriteJson(Action<Utf8JsonWriter> content)
    {
        using var bytes = new MemoryStream();
        using (var writer = new Utf8JsonWriter(bytes))
        {
            writer.WriteStartObject();
            if (node is not null)
                writer.WriteString("node", node);
            content(writer);
            writer.WriteEndObject();
        }

        output.WriteLine(Encoding.UTF8.GetString(bytes.GetBuffer(), 0, (int)bytes.Length));
    }

    private void WriteRows(TextWriter target, string text, bool isFormatted = false)
    {
        text = TerminalText.EscapeRows(text); // a host may not escape its output
        if (node is null)
        {
            target.WriteLine(Aligns && !isFormatted ? Columns.Align(text) : text);
            return;
        }

        // One write keeps a node's table together.
        target.WriteLine(string.Join(target.NewLine, text.Split('\n').Select(row => $"[{node}] {row}")));
    }
}
