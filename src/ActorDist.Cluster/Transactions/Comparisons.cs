using ActorDist.Core.StateMachines;

namespace ActorDist.Cluster.Transactions;

/// <summary>Evaluates the conditions of transactions.</summary>
internal static class Comparisons
{
    public const string Symbols = "=, !=, <, <=, > or >=";

    public static ComparisonOperator? Parse(string symbol) => symbol switch
    {
        "=" or "==" => ComparisonOperator.Equal,
        "!=" => ComparisonOperator.NotEqual,
        "<" => ComparisonOperator.Less,
        "<=" => ComparisonOperator.LessOrEqual,
        ">" => ComparisonOperator.Greater,
        ">=" => ComparisonOperator.GreaterOrEqual,
        _ => null,
    };

    /// <summary>Whether the condition holds. Null if it compares numbers and the register holds something else.</summary>
    public static bool? Holds(TransactionCondition condition, in Snapshot register)
    {
        var op = condition.Operator;
        if (condition.Exists is { } exists && exists != register.Exists)
            return false;
        var visibleVersion = register.Exists ? register.Version : 0;
        if (condition.Version is { } version && !Accepts(op, visibleVersion.CompareTo(version)))
            return false;
        if (condition.Value is not { Span: var operand })
            return true;

        var isOrdering = op is not (ComparisonOperator.Equal or ComparisonOperator.NotEqual);
        if (isOrdering && Number.TryParse(operand, out var right))
        {
            var content = register.Exists ? register.Content.Span : "0"u8;
            return Number.TryParse(content, out var left) ? Accepts(op, left.Compare(right)) : null;
        }

        if (!register.Exists)
            return op == ComparisonOperator.NotEqual;
        return Accepts(op, register.Content.Span.SequenceCompareTo(operand));
    }

    public static TransactionAnswer NotANumber(TransactionCondition condition) => TransactionAnswer.Failed(
        $"register '{condition.Key}' is compared with a number but does not hold one; nothing was done", TransactionRefusal.Step);

    private static bool Accepts(ComparisonOperator op, int order) => op switch
    {
        ComparisonOperator.Equal => order == 0,
        ComparisonOperator.NotEqual => order != 0,
        ComparisonOperator.Less => order < 0,
        ComparisonOperator.LessOrEqual => order <= 0,
        ComparisonOperator.Greater => order > 0,
        _ => order >= 0,
    };

    /// <summary>A decimal number kept as digits, so that numbers of any length compare exactly.</summary>
    private readonly ref struct Number(bool isNegative, ReadOnlySpan<byte> whole, ReadOnlySpan<byte> fraction)
    {
        private readonly ReadOnlySpan<byte> _whole = whole.TrimStart((byte)'0');
        private readonly ReadOnlySpan<byte> _fraction = fraction.TrimEnd((byte)'0');

        private int Sign
        {
            get
            {
                if (_whole.IsEmpty && _fraction.IsEmpty)
                    return 0;
                return isNegative ? -1 : 1;
            }
        }

        public static bool TryParse(ReadOnlySpan<byte> text, out Number number)
        {
            var digits = text is [(byte)'-' or (byte)'+', ..] ? text[1..] : text;
            var point = digits.IndexOf((byte)'.');
            var before = point < 0 ? digits : digits[..point];
            var after = point < 0 ? [] : digits[(point + 1)..];
            number = new Number(text is [(byte)'-', ..], before, after);
            return before.Length + after.Length > 0
                && !before.ContainsAnyExceptInRange((byte)'0', (byte)'9') && !after.ContainsAnyExceptInRange((byte)'0', (byte)'9');
        }

        public int Compare(Number other)
        {
            if (Sign != other.Sign)
                return Sign - other.Sign;
            return Sign * CompareMagnitude(other);
        }

        private int CompareMagnitude(Number other)
        {
            if (_whole.Length != other._whole.Length)
                return _whole.Length - other._whole.Length;
            var order = _whole.SequenceCompareTo(other._whole);
            return order != 0 ? order : _fraction.SequenceCompareTo(other._fraction);
        }
    }
}
