using System.Globalization;

namespace ActorDist.Cluster.Transactions;

/// <summary>
/// Parses conditions such as <c>stock &gt; 0; state = open; lock absent</c> and steps such as <c>incr stock -1; put state 'sold out'</c>.
/// Keywords are case-insensitive. A line break can replace a semicolon.
/// </summary>
internal static class TransactionText
{
    /// <summary>Parses conditions.</summary>
    /// <exception cref="FormatException">The text is invalid. The message gives the line and column.</exception>
    public static IReadOnlyList<TransactionCondition> Conditions(string text) => Parse(
        text,
        Condition,
        $"is not a condition. Use KEY OP VALUE, KEY version [OP] N, KEY exists or KEY absent. OP is {Comparisons.Symbols}");

    /// <summary>Parses the versions that a client has read, such as <c>stock version 7; lock absent</c>.</summary>
    /// <exception cref="FormatException">The text is invalid. The message gives the line and column.</exception>
    public static IReadOnlyList<TransactionRead> Reads(string text) => Parse(
        text,
        scanner => Condition(scanner) switch
        {
            { Version: { } version, Operator: ComparisonOperator.Equal, Key: var key } => new TransactionRead(key, version),
            { Exists: false, Key: var key } => new TransactionRead(key, 0),
            _ => null,
        },
        "is not a read. Use KEY version N or KEY absent");

    /// <summary>Parses steps.</summary>
    /// <exception cref="FormatException">The text is invalid. The message gives the line and column.</exception>
    public static IReadOnlyList<TransactionOperation> Steps(string text) => Parse(
        text, Step, "is not a step. Use get KEY, put KEY VALUE, incr KEY [N], append KEY VALUE or delete KEY. Quote values with spaces");

    private static List<T> Parse<T>(string text, Func<TransactionScanner, T?> parse, string expected)
        where T : class
    {
        var scanner = new TransactionScanner(text);
        var items = new List<T>();
        while (scanner.NextItem())
        {
            var start = scanner.Position;
            if (parse(scanner) is not { } item || !scanner.IsAtEndOfItem)
                throw scanner.Invalid(start, expected);
            items.Add(item);
        }

        return items;
    }

    private static TransactionOperation? Step(TransactionScanner scanner) => (scanner.Word()?.ToLowerInvariant(), scanner.Word()) switch
    {
        ("get", { } key) => new(TransactionOperationKind.Get, key),
        ("delete", { } key) => new(TransactionOperationKind.Delete, key),
        ("incr", { } key) => new(TransactionOperationKind.Increment, key, Delta: Integer(scanner) ?? 1),
        ("put", { } key) when scanner.Value() is { } value => new(TransactionOperationKind.Put, key, value),
        ("append", { } key) when scanner.Value() is { } value => new(TransactionOperationKind.Append, key, value),
        _ => null,
    };

    private static TransactionCondition? Condition(TransactionScanner scanner)
    {
        var start = scanner.Position;

        // A key may contain operator characters if a whole predicate follows it, as in "YQ== exists".
        if (scanner.Raw() is { } word && !word.AsSpan().ContainsAny('\'', '"') && !scanner.IsAtEndOfItem
            && Predicate(scanner, word) is { } condition && scanner.IsAtEndOfItem)
        {
            return condition;
        }

        scanner.Position = start;
        return scanner.Word(endsAtOperator: true) is { } key ? Predicate(scanner, key) : null;
    }

    private static TransactionCondition? Predicate(TransactionScanner scanner, string key)
    {
        var endOfKey = scanner.Position;
        if (scanner.Operator() is { } symbol)
        {
            // KEY= compares with the empty value.
            var value = symbol is "=" && scanner.Position == endOfKey + 1 && scanner.IsAtEndOfItem ? [] : scanner.Value();
            return value is not null && Comparisons.Parse(symbol) is { } op ? new(key, Value: value) { Operator = op } : null;
        }

        return scanner.Keyword() switch
        {
            "exists" => new(key, Exists: true),
            "absent" => new(key, Exists: false),
            "version" when Comparisons.Parse(scanner.Operator() ?? "=") is { } op && Integer(scanner) is >= 0 and var version =>
                new(key, Version: version) { Operator = op },
            _ => null,
        };
    }

    /// <summary>Consumes the next word only if it is an integer.</summary>
    private static long? Integer(TransactionScanner scanner)
    {
        var start = scanner.Position;
        if (long.TryParse(scanner.Word(), CultureInfo.InvariantCulture, out var number))
            return number;
        scanner.Position = start;
        return null;
    }
}
