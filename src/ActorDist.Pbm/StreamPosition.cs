using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using ActorDist.Pbm.Protocol;

namespace ActorDist.Pbm;

/// <summary>Remembers how far a stream has come, so that another node can continue it without repeating a row.</summary>
internal sealed class StreamPosition(IReadOnlyList<string> words)
{
    /// <summary>
    /// How far back a resumed event stream starts. It exceeds the time to notice a silent node, so that no event is missed.
    /// </summary>
    private const int EventOverlapSeconds = 60;

    private readonly Stopwatch _running = Stopwatch.StartNew();
    private readonly Dictionary<string, long> _lastEvents = new(StringComparer.Ordinal);
    private readonly CrdtWatchPosition? _crdt = words[0] is "crdt" ? new(words) : null;
    private long _rows;
    private long _version;

    /// <summary>Whether the command only reads, and any node can serve it.</summary>
    public static bool CanResume(IReadOnlyList<string> words) =>
        words is ["register" or "recipe" or "crdt", "watch", ..] or ["events" or "cluster" or "overview", "tail", ..];

    /// <returns>False for an event that was already printed.</returns>
    public bool Advance(PbmFrames.Incoming response)
    {
        if (response.Data is not { ValueKind: JsonValueKind.Object } data)
            return true;
        if (_crdt is not null)
            return _crdt.Advance(data);
        _rows++;
        _version = data.TryGetProperty("version", out var version) && version.ValueKind == JsonValueKind.Number ? version.GetInt64() : 0;

        // An event's ID is NODE.INCARNATION.NUMBER.
        if (words[0] is not "events" || !data.TryGetProperty("id", out var id) || id.GetString()?.Split('.') is not [.. var source, var last]
            || !long.TryParse(last, CultureInfo.InvariantCulture, out var number))
        {
            return true;
        }

        var start = string.Join('.', source);
        if (number <= _lastEvents.GetValueOrDefault(start, -1))
            return false;
        _lastEvents[start] = number;
        return true;
    }

    /// <summary>The command that continues the stream.</summary>
    public IReadOnlyList<string> Resume()
    {
        if (_crdt is not null)
            return _crdt.Resume();
        if (words[0] is not ("register" or "recipe" or "events") || (_rows == 0 && words[0] is not "events"))
            return words;

        // Read the words in pairs, because every switch of these commands takes a value.
        var switches = words.Skip(2).Chunk(2).ToList();
        if (words[0] is not "events")
            Set("-a", "--after", _ => $"{_version}");
        else if (IndexOf("-a", "--after") < 0)
            Set("-s", "--since", _ => $"{Math.Min(EventOverlapSeconds * 1000, _running.ElapsedMilliseconds)}ms");
        if (words[0] is "register" && IndexOf("-n", "--count") >= 0)
            Set("-n", "--count", count => $"{long.Parse(count, CultureInfo.InvariantCulture) - _rows}");
        return [words[0], words[1], .. switches.SelectMany(pair => pair)];

        int IndexOf(params string[] names) => switches.FindIndex(pair => names.Contains(pair[0], StringComparer.OrdinalIgnoreCase));

        void Set(string letter, string name, Func<string, string> value)
        {
            if (IndexOf(letter, name) is >= 0 and var index)
                switches[index] = [name, value(switches[index][^1])];
            else
                switches.Add([name, value("")]);
        }
    }
}
