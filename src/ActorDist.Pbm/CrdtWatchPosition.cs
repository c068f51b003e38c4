using System.Text.Json;

namespace ActorDist.Pbm;

/// <summary>Remembers the last value of <c>crdt watch</c>, so that another node neither repeats it nor shows an older one.</summary>
internal sealed class CrdtWatchPosition(IReadOnlyList<string> words)
{
    private const string After = "--after";

    private static readonly string[] TypeSwitches = ["-t", "--type"];

    private string? _type;
    private string? _value;
    private string? _id;
    private bool _isResuming;

    /// <returns>False for the first value after a resumption, if it was already printed.</returns>
    public bool Advance(JsonElement row)
    {
        if (!row.TryGetProperty("type", out var type) || !row.TryGetProperty("by", out _))
            return true;

        var value = row.TryGetProperty("value", out var shown) ? shown.GetRawText() : "null";
        var isRepeat = _isResuming && string.Equals(value, _value, StringComparison.Ordinal);
        _type = type.GetString();
        _value = value;
        _id = row.GetProperty("id").GetString();
        _isResuming = false;
        return !isRepeat;
    }

    /// <summary>The command that continues the watch.</summary>
    public IReadOnlyList<string> Resume()
    {
        if (_type is null || _id is null)
            return words;
        _isResuming = true;

        // The next node cannot look the type up if it has not received the CRDT, or if that was deleted.
        var resumed = WithoutAfter();
        if (!words.Any(word => TypeSwitches.Any(name => IsSwitch(word, name))))
            resumed.AddRange(["--type", _type]);

        resumed.AddRange([After, _id]);
        return resumed;
    }

    private static bool IsSwitch(string word, string name) => word.Split('=')[0].Equals(name, StringComparison.OrdinalIgnoreCase);

    /// <summary>The user's own <c>--after</c> is outdated once a row has arrived.</summary>
    private List<string> WithoutAfter()
    {
        List<string> kept = [.. words];
        var index = kept.FindIndex(word => IsSwitch(word, After));
        if (index >= 0)
            kept.RemoveRange(index, kept[index].Contains('=', StringComparison.Ordinal) ? 1 : 2);
        return kept;
    }
}
