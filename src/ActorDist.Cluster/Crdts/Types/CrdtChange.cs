using System.Text;
using ActorDist.Core.Clocks;
using ActorDist.Core.Crdts;

namespace ActorDist.Cluster.Crdts.Types;

/// <summary>A CRDT update from a client. The required properties depend on the type and the operation.</summary>
/// <param name="Act">One of <see cref="CrdtType.Acts"/>.</param>
public sealed record CrdtChange(string Act)
{
    private static readonly UTF8Encoding Utf8 = new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);

    /// <summary>The amount. The default is 1.</summary>
    public long? By { get; init; }

    /// <summary>An element of a set or a map, or a vertex.</summary>
    public string? Element { get; init; }

    /// <summary>A value of a register.</summary>
    public string? Value { get; init; }

    /// <summary>The source vertex of an edge.</summary>
    public string? From { get; init; }

    /// <summary>The target vertex of an edge, or the node that receives a bounded counter's rights.</summary>
    public string? To { get; init; }

    /// <summary>The position of a text edit, in UTF-16 code units.</summary>
    public int? Index { get; init; }

    /// <summary>The number of UTF-16 code units to delete.</summary>
    public int? Delete { get; init; }

    /// <summary>The text to insert.</summary>
    public string? Insert { get; init; }

    /// <summary>The slash-separated path of a field in a nested map, or the key in one of Akka's maps.</summary>
    public string? Path { get; init; }

    /// <summary>The type of a field of a map that is removed: set, register, flag, counter or map.</summary>
    public string? Field { get; init; }

    /// <summary>Whether the update comes from a backup. It then replaces no value, and the size limit does not apply.</summary>
    internal bool IsRestored { get; init; }

    /// <summary>The ID of the first inserted character, if an editor chose it.</summary>
    internal Dot? FirstId { get; init; }

    /// <summary>Whether a first attempt at this text edit exceeded the size limit.</summary>
    internal bool WasTooLarge { get; init; }

    /// <summary>The UTF-8 length of all string arguments together.</summary>
    internal int TextBytes => new[] { Element, Value, From, To, Insert, Path }.Sum(text => Encoding.UTF8.GetByteCount(text ?? ""));

    /// <summary>The amount, for operations that reject a negative one.</summary>
    internal ulong Amount => By is null ? 1 : By >= 0 ? (ulong)By : throw Refused($"'by' must not be negative; it is {By}. Use inc to add and dec to subtract.");

    /// <summary>The amount, which may be negative.</summary>
    internal long Signed => By ?? 1;

    /// <summary>The amount that a decrement adds.</summary>
    /// <exception cref="OverflowException">The amount is the smallest long, which has no opposite.</exception>
    internal long Negated() => By == long.MinValue
        ? throw new OverflowException($"'by' of dec must be at least {-long.MaxValue}; it is {By}")
        : -Signed;

    /// <summary>Validates the string arguments. Inserted text is checked separately by the text type.</summary>
    /// <exception cref="CrdtRefusedException">An argument is too long or cannot be encoded as UTF-8.</exception>
    internal void Check()
    {
        Check(Element, "element");
        Check(Value, "value");
        Check(From, "from");
        Check(To, "to");
        Check(Path, "path");
    }

    private static void Check(string? text, string name)
    {
        if (text is null)
            return;
        try
        {
            var bytes = Utf8.GetByteCount(text);
            if (bytes > CrdtReader.MaxText)
                throw Refused($"'{name}' has {bytes} bytes of UTF-8, the limit is {CrdtReader.MaxText}");
        }
        catch (EncoderFallbackException)
        {
            throw Refused($"'{name}' contains an unpaired surrogate");
        }
    }

    /// <summary>Returns a required argument, or throws if it is missing.</summary>
    internal string Need(string? value, string name) => value ?? throw Refused($"{Act} needs '{name}'");

    /// <summary>The segments of the path. Throws if the path is missing.</summary>
    internal string[] Names => Need(Path, "path").Split('/');

    /// <summary>Creates the error for an invalid update.</summary>
    internal static CrdtRefusedException Refused(string message) => new(CrdtRefusal.Malformed, message);
}
