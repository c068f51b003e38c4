namespace ActorDist.Architecture.Tests.Compatibility;

/// <summary>
/// What users can rely on, as facts about items such as types, commands and routes. A later version may add items and facts, but not
/// remove any. Requirements work the other way round: an existing item may lose one, but not gain one.
/// </summary>
internal sealed class Surface
{
    private const string Requires = "requires ";
    private const string Indent = "  ";
    private readonly SortedDictionary<string, SortedSet<string>> _items = new(StringComparer.Ordinal);

    /// <summary>Whether an item's current facts keep the promise of a released one.</summary>
    public delegate bool Keeps(string released, IReadOnlySet<string> current);

    /// <summary>The snapshot format: each item, followed by its facts, indented.</summary>
    public IEnumerable<string> Lines => _items.SelectMany(item => item.Value.Select(fact => Indent + fact).Prepend(item.Key));

    public static Surface Parse(IEnumerable<string> lines)
    {
        var (surface, item) = (new Surface(), "");
        foreach (var line in lines)
        {
            if (line.StartsWith(Indent, StringComparison.Ordinal))
                surface.Add(item, line[Indent.Length..]);
            else
                surface.Add(item = line);
        }

        return surface;
    }

    public void Add(string item, params IEnumerable<string> facts)
    {
        _items.TryAdd(item, new SortedSet<string>(StringComparer.Ordinal));
        _items[item].UnionWith(facts);
    }

    /// <summary>Records something that users must supply, such as an abstract member or a mandatory flag.</summary>
    public void Require(string item, params IEnumerable<string> requirements) => Add(item, requirements.Select(name => Requires + name));

    public Surface Only(IReadOnlySet<string> items)
    {
        var part = new Surface();
        foreach (var (item, facts) in _items.Where(item => items.Contains(item.Key)))
            part.Add(item, facts);
        return part;
    }

    /// <summary>By default, a released fact must still be there word for word.</summary>
    public IEnumerable<string> BreaksSince(Surface released, Keeps? keeps = null)
    {
        keeps ??= (fact, current) => current.Contains(fact);
        foreach (var (item, before) in released._items)
        {
            if (!_items.TryGetValue(item, out var now))
            {
                yield return $"{item}: removed";
                continue;
            }

            foreach (var fact in before.Where(fact => !IsRequirement(fact) && !keeps(fact, now)))
                yield return $"{item}: lost {fact}";
            foreach (var fact in now.Where(fact => IsRequirement(fact) && !before.Contains(fact)))
                yield return $"{item}: now {fact}";
        }
    }

    private static bool IsRequirement(string fact) => fact.StartsWith(Requires, StringComparison.Ordinal);
}
