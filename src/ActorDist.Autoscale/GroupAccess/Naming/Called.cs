namespace ActorDist.Autoscale.GroupAccess.Naming;

/// <summary>Looks up groups, policies and webhooks by ID or name. Names need not be unique, and an ambiguous name is an error.</summary>
internal static class Called
{
    /// <summary>Finds an item by ID, or else by name. Returns null if none matches.</summary>
    /// <param name="all">The items to search.</param>
    /// <param name="called">An ID or a name.</param>
    /// <param name="id">Gets an item's ID.</param>
    /// <param name="name">Gets an item's name.</param>
    /// <param name="what">A plural noun for the error message, such as <c>policies</c>.</param>
    /// <exception cref="AmbiguousNameException">Several items have the name.</exception>
    public static T? Find<T>(IEnumerable<T> all, string called, Func<T, Guid> id, Func<T, string> name, string what)
        where T : class => Find(all, called, id, name, what, item => $"{id(item)}");

    /// <summary>Lists the items of an ambiguous name by <paramref name="label"/>.</summary>
    internal static T? Find<T>(
        IEnumerable<T> all, string called, Func<T, Guid> id, Func<T, string> name, string what, Func<T, string> label)
        where T : class
    {
        var items = all.ToArray();
        if (Guid.TryParse(called, out var wanted) && items.FirstOrDefault(item => id(item) == wanted) is { } known)
            return known;
        T[] named = [.. items.Where(item => string.Equals(name(item), called, StringComparison.Ordinal))];
        if (named.Length <= 1)
            return named.FirstOrDefault();

        var labels = string.Join(", ", named.Select(label));
        throw new AmbiguousNameException($"{named.Length} {what} are called '{called}': {labels}; give the ID of the one that you mean");
    }
}

/// <summary>Thrown if a name matches several items. The message lists their IDs.</summary>
internal sealed class AmbiguousNameException(string message) : Exception(message);
