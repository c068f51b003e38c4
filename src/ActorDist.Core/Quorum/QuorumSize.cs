using System.Globalization;
using System.Runtime.InteropServices;

namespace ActorDist.Core.Quorum;

/// <summary>
/// A required number of replies, as a count or one of Riak's symbolic values. The default value uses the bucket's setting.
/// </summary>
[StructLayout(LayoutKind.Auto)]
public readonly record struct QuorumSize
{
    private const int DefaultCode = 0;
    private const int QuorumCode = -1;
    private const int AllCode = -2;
    private const int NoneCode = -3;
    private readonly int _code;

    private QuorumSize(int code) => _code = code;

    /// <summary>Uses the bucket's setting.</summary>
    public static QuorumSize Default => new(DefaultCode);

    /// <summary>Zero replies, which disables the requirement.</summary>
    public static QuorumSize None => new(NoneCode);

    /// <summary>One replica.</summary>
    public static QuorumSize One => new(1);

    /// <summary>More than half.</summary>
    public static QuorumSize Quorum => new(QuorumCode);

    /// <summary>All n replicas.</summary>
    public static QuorumSize All => new(AllCode);

    /// <summary>An explicit, non-negative count.</summary>
    public static QuorumSize Of(int count)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(count);
        return count == 0 ? None : new QuorumSize(count);
    }

    /// <summary>Reads a number or one of the words one, quorum, all, default.</summary>
    /// <exception cref="FormatException">It is neither.</exception>
    public static QuorumSize Parse(string text) => text switch
    {
        "default" => Default,
        "one" => One,
        "quorum" => Quorum,
        "all" => All,
        _ => int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var count)
            ? Of(count)
            : throw new FormatException($"'{text}' is neither a number nor one of: one, quorum, all, default"),
    };

    /// <summary>Resolves the size to a count, given n and the bucket's setting.</summary>
    public int Resolve(int n, QuorumSize bucket) => _code switch
    {
        DefaultCode => bucket._code == DefaultCode ? n / 2 + 1 : bucket.Resolve(n, bucket),
        QuorumCode => n / 2 + 1,
        AllCode => n,
        NoneCode => 0,
        _ => _code,
    };

    /// <summary>The number or keyword.</summary>
    public override string ToString() => _code switch
    {
        DefaultCode => "default",
        QuorumCode => "quorum",
        AllCode => "all",
        NoneCode => "0",
        _ => _code.ToString(CultureInfo.InvariantCulture),
    };
}
