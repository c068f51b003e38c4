namespace ActorDist.Autoscale.Doors;

/// <summary>
/// What people call groups, policies and webhooks. An ID means the one that has it, a name the only one that is called so: names need not
/// differ, so where several are, nobody guesses.
/// </summary>
public static class Called
{
    /// <summary>The one that is meant; null where there is none.</summary>
    /// <param name="all">Those that there are.</param>
    /// <param name="called">An ID or a name.</param>
    /// <param name="id">An item's ID.</param>
    /// <param name="name">An item's name.</param>
    /// <param name="what">What they are, such as <c>policies</c>.</param>
    /// <exception cref="AmbiguousNameException">Several are called so.</exception>
    public static T? Find<T>(IEnumerable<T> all, string called, Func<T, Guid> id, Func<T, string> name, string what)
        where T : class
    {
        var items = all.ToArray();
        if (Guid.TryParse(called, out var wanted) && items.FirstOrDefault(item => id(item) == wanted) is { } known)
            return known;
        T[] named = [.. items.Where(item => string.Equals(name(item), called, StringComparison.Ordinal))];
        return named.Length <= 1
            ? named.FirstOrDefault()
            : throw new AmbiguousNameException($"{named.Length} {what} are called '{called}': {string.Join(", ", named.Select(id))}; give the ID of the one that you mean");
    }
}

/// <summary>Several things have the name that was given; the message lists their IDs.</summary>
public sealed class AmbiguousNameException(string message) : Exception(message);
