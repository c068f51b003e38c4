using ActorDist.Management.Commands;

namespace ActorDist.Cluster.Registers.Idempotency;

/// <summary>
/// Chooses the text under which a key in double quotes is stored. Release 0.1.1930 stored the quotes, and its nodes look for no other
/// text. A key without quotes costs no lookup.
/// </summary>
/// <param name="anyNodeKeepsQuotes">Whether a retry could reach such a node.</param>
internal sealed class KeySpellings(Func<bool> anyNodeKeepsQuotes)
{
    /// <summary>Returns the spelling that has a record, or else the one that every node will find.</summary>
    /// <param name="key">The key as sent.</param>
    /// <param name="hasRecord">Looks up one spelling. It returns null if no majority answers.</param>
    /// <returns>Null if a lookup failed.</returns>
    public async ValueTask<string?> ResolveAsync(string key, Func<string, Task<bool?>> hasRecord)
    {
        var unquoted = SentKey.Unquoted(key);
        if (unquoted.Length == key.Length || unquoted.Length == 0)
            return key;

        if (await hasRecord(key) is not { } isStoredWithQuotes)
            return null;
        if (isStoredWithQuotes)
            return key;
        if (!anyNodeKeepsQuotes())
            return unquoted;

        if (await hasRecord(unquoted) is not { } isStoredWithoutQuotes)
            return null;
        return isStoredWithoutQuotes ? unquoted : key;
    }
}
