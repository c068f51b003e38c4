using System.Globalization;
using System.Text;

namespace ActorDist.Cluster.Transactions;

/// <summary>
/// Transactions as people type them: conditions such as <c>stock version 7; state = open; lock absent</c>, and steps such as
/// <c>incr stock -1; put state 'sold out'; get stock</c>. Their words have any letter case, and lines do in the place of semicolons.
/// </summary>
public static class TransactionText
{
    /// <summary>Reads conditions.</summary>
    /// <exception cref="FormatException">One is none; the message shows it.</exception>
    public static IReadOnlyList<TransactionCondition> Conditions(string text) => Read(text, words => Lowered(words, 1) switch
    {
        [var key, "version", var version] when long.TryParse(version, CultureInfo.InvariantCulture, out var number) && number >= 0 =>
            new TransactionCondition(key, Version: number),
        [var key, "=", var value] => new TransactionCondition(key, Value: Encoding.UTF8.GetBytes(value)),
        [var whole] when whole.Split('=', 2) is [{ Length: > 0 } key, var value] => new TransactionCondition(key, Value: Encoding.UTF8.GetBytes(value)),
        [var key, "exists"] => new TransactionCondition(key, Exists: true),
        [var key, "absent"] => new TransactionCondition(key, Exists: false),
        _ => throw new FormatException($"'{string.Join(' ', words)}' is no condition; write KEY version N, KEY = VALUE, KEY exists or KEY absent"),
    });

    /// <summary>Reads what was read before, such as <c>stock version 7; lock absent</c>.</summary>
    /// <exception cref="FormatException">One is none; the message shows it.</exception>
    public static IReadOnlyList<TransactionRead> Reads(string text) => [.. Conditions(text).Select(condition => condition switch
    {
        { Version: { } version } => new TransactionRead(condition.Key, version),
        { Exists: false } => new TransactionRead(condition.Key, 0),
        _ => throw new FormatException($"what was read of '{condition.Key}' is told by its version; write {condition.Key} version N or {condition.Key} absent"),
    })];

    /// <summary>Reads steps.</summary>
    /// <exception cref="FormatException">One is none; the message shows it.</exception>
    public static IReadOnlyList<TransactionOperation> Steps(string text) => Read(text, words => Lowered(words, 0) switch
    {
        ["get", var key] => new TransactionOperation(TransactionOperationKind.Get, key),
        ["put", var key, var value] => new TransactionOperation(TransactionOperationKind.Put, key, Encoding.UTF8.GetBytes(value)),
        ["append", var key, var value] => new TransactionOperation(TransactionOperationKind.Append, key, Encoding.UTF8.GetBytes(value)),
        ["incr", var key] => new TransactionOperation(TransactionOperationKind.Increment, key, Delta: 1),
        ["incr", var key, var delta] when long.TryParse(delta, CultureInfo.InvariantCulture, out var number) =>
            new TransactionOperation(TransactionOperationKind.Increment, key, Delta: number),
        ["delete", var key] => new TransactionOperation(TransactionOperationKind.Delete, key),
        _ => throw new FormatException(
            $"'{string.Join(' ', words)}' is no step; write get KEY, put KEY VALUE, incr KEY [N], append KEY VALUE or delete KEY, and quote what has spaces"),
    });

    /// <summary>A line's end is white space where the text makes sense so.</summary>
    private static T[] Read<T>(string text, Func<string[], T> read)
    {
        try
        {
            return [.. Parts(text, ";").Select(read)];
        }
        catch (FormatException) when (text.AsSpan().ContainsAny('\r', '\n'))
        {
            return [.. Parts(text, ";\r\n").Select(read)];
        }
    }

    private static string[] Lowered(string[] words, int keyword) => [.. words.Select((word, place) => place == keyword ? word.ToLowerInvariant() : word)];

    /// <summary>Words, with what is in quotes as one; one of the ends outside of them ends a part.</summary>
    private static IEnumerable<string[]> Parts(string text, string ends)
    {
        var (words, word, isWord) = (new List<string>(), new StringBuilder(), false);
        var quote = '\0';
        foreach (var unit in text.Append(';'))
        {
            if (quote != '\0' ? unit != quote : unit is not ('\'' or '"' or ';') && !char.IsWhiteSpace(unit))
            {
                word.Append(unit);
                isWord = true;
                continue;
            }

            if (quote != '\0' || unit is '\'' or '"')
            {
                (quote, isWord) = (quote == '\0' ? unit : '\0', true);
                continue;
            }

            if (isWord)
                words.Add(word.ToString());
            (word, isWord) = (word.Clear(), false);
            if (ends.Contains(unit, StringComparison.Ordinal) && words.Count > 0)
            {
                yield return [.. words];
                words.Clear();
            }
        }

        if (quote != '\0')
            throw new FormatException($"a quote {quote} is not closed in '{text}'");
    }
}
