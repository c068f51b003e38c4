using ActorDist.Lab.AppChecks.Models;

namespace ActorDist.Lab.AppChecks;

/// <summary>Chooses the key and the value of each write, and remembers them all. Thread-safe, and without I/O or a clock.</summary>
internal sealed class CheckHistory(CheckDefinition definition, Random random)
{
    /// <summary>Enough keys to reach the shards of every node, and few enough that writes to one key overlap.</summary>
    public const int ActiveKeys = 6;

    /// <summary>All keys but the first then retire. That keeps counterexamples short, and leaves old entities for later faults.</summary>
    public const int ShortKeyWrites = 12;

    /// <summary>A write passes on the context of one of the last few reads, so that some writes have not seen each other.</summary>
    private const int RecentReads = 3;

    private const int MaxAmount = 9;

    private readonly Lock _gate = new();
    private readonly CheckNames _names = new(random);
    private readonly List<CheckedKey> _keys = [];
    private readonly CheckedKey?[] _active = new CheckedKey?[ActiveKeys];
    private int _writes;

    public int WriteCount => Volatile.Read(ref _writes);

    public IReadOnlyList<CheckedKey> Keys
    {
        get
        {
            lock (_gate)
                return [.. _keys];
        }
    }

    /// <summary>Whether a number is the value of one of this run's writes.</summary>
    public bool IsValue(long number) => number > _names.ValueOf(0) && number <= _names.ValueOf(WriteCount);

    /// <summary>Prepares a write.</summary>
    /// <param name="now">When it will be sent.</param>
    /// <param name="key">Its key, or null to choose one.</param>
    public (CheckedKey Key, CheckedWrite Write) Next(double now, CheckedKey? key = null)
    {
        lock (_gate)
        {
            var number = ++_writes;
            var value = ValueOf(number);
            if (definition.HasKeyPerWrite)
                key = Add(number, value);
            key ??= ActiveKey(number, value);

            var seen = definition.Model is SiblingCheck ? RecentRead(key) : null;
            var placeholders = _names.OfWrite(key.Placeholders, number, value, seen?.Context);
            var write = new CheckedWrite(value, LabelOf(placeholders), definition.Write.Fill(placeholders).WithoutQuery, now)
            {
                Placeholders = placeholders,
                Replaces = seen?.Values ?? [],
            };
            key.Writes.Enqueue(write);
            return (key, write);
        }
    }

    /// <summary>A key that no write of this run goes to, unless all go to the same one. Its write is never sent.</summary>
    /// <param name="which">Selects one of many such keys, from 0.</param>
    public CheckedKey Unwritten(int which = 0)
    {
        var key = Create(index: -which, number: 0, _names.ValueOf(0));
        key.Writes.Enqueue(new CheckedWrite(_names.ValueOf(0), label: "", route: "", from: 0) { Placeholders = key.Placeholders });
        return key;
    }

    private long ValueOf(int number)
    {
        if (definition.Model is not CounterCheck)
            return _names.ValueOf(number);

        // With equal amounts, a lost and a repeated write would cancel out.
        return definition.HasValue ? random.Next(1, MaxAmount + 1) : 1;
    }

    private string LabelOf(Dictionary<string, string> placeholders)
    {
        if (definition.Model is CounterCheck)
            return $"+{placeholders["value"]}";
        return placeholders[definition.HasValue ? "value" : "id"];
    }

    private CheckedRead? RecentRead(CheckedKey key) => key.Reads.Reverse().ElementAtOrDefault(random.Next(RecentReads));

    private CheckedKey ActiveKey(int number, long value)
    {
        var slot = definition.HasKeys ? number % ActiveKeys : 0;
        var limit = _active[slot] == _keys.FirstOrDefault() ? definition.WritesPerKey : Math.Min(ShortKeyWrites, definition.WritesPerKey);
        if (definition.HasKeys && _active[slot]?.Writes.Count >= limit)
            _active[slot] = null;
        return _active[slot] ??= Add(number, value);
    }

    private CheckedKey Add(int number, long value)
    {
        var key = Create(_keys.Count + 1, number, value);
        _keys.Add(key);
        return key;
    }

    /// <summary>A read also gets the placeholders of the key's first write, because it shares its headers with the writes.</summary>
    private CheckedKey Create(int index, int number, long value)
    {
        var placeholders = _names.OfWrite(_names.OfKey(index), number, value, context: null);
        return new CheckedKey(placeholders, definition.Read.Fill(placeholders).WithoutQuery);
    }
}
