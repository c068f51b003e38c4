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

    public IEnumerable<string> BreaksSince(Surface released) => released._items.SelectMany(item => _items.TryGetValue(item.Key, out var now)
        ? item.Value.Where(fact => !IsRequirement(fact) && !now.Contains(fact)).Select(fact => $"{item.Key}: lost {fact}")
            .Concat(now.Where(fact => IsRequirement(fact) && !item.Value.Contains(fact)).Select(fact => $"{item.Key}: now {fact}"))
        : [$"{item.Key}: removed"]);

    private static bool IsRequirement(string fact) => fact.StartsWith(Requires, StringComparison.Ordinal);
}
