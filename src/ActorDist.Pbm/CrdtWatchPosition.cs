using System.Text.Json;
using ActorDist.Pbm.Protocol;

namespace ActorDist.Pbm;

/// <summary>Remembers the last value of <c>crdt watch</c>, so that another node neither repeats it nor shows an older one.</summary>
internal sealed class CrdtWatchPosition(IReadOnlyList<string> words)
{
    private const string CatchUp = "--catch-up";

    private static readonly string[] TypeSwitches = ["-t", "--type"];

    private string? _type;
    private string? _value;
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
        _isResuming = false;
        return !isRepeat;
    }

    /// <summary>The command that continues the watch on a node with these palettes.</summary>
    public IReadOnlyList<string> Resume(IEnumerable<PbmFrames.Palette> palettes)
    {
        if (_type is null)
            return words;
        _isResuming = true;

        // The next node cannot look the type up if it has not received the CRDT, or if that was deleted.
        List<string> resumed = [.. words];
        if (!TypeSwitches.Any(IsGiven))
            resumed.AddRange(["--type", _type]);

        var watch = palettes.FirstOrDefault(palette => palette.Name is "crdt")?.Find(["watch"]);
        var canCatchUp = watch?.Arguments.Any(argument => argument.Switches.Contains(CatchUp, StringComparer.Ordinal)) == true;
        if (canCatchUp && !IsGiven(CatchUp))
            resumed.Add(CatchUp);
        return resumed;
    }

    private bool IsGiven(string name) => words.Any(word => word.Split('=')[0].Equals(name, StringComparison.OrdinalIgnoreCase));
}
