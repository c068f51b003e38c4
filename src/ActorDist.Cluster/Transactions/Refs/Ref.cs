using System.Text;
using System.Text.Json;

namespace ActorDist.Cluster.Transactions.Refs;

/// <summary>
/// A typed register for transactions, like a Clojure ref. Strings and byte arrays are stored directly, and other types as JSON. Integers
/// are therefore compatible with <c>pbm register incr</c>.
/// </summary>
/// <typeparam name="T">Preferably immutable, because a transaction does not detect changes made inside the object.</typeparam>
public sealed class Ref<T>
{
    private readonly T _initial;
    private readonly JsonSerializerOptions _format;

    internal Ref(string name, T initial, JsonSerializerOptions format) => (Name, _initial, _format) = (name, initial, format);

    /// <summary>The register's name.</summary>
    public string Name { get; }

    /// <inheritdoc/>
    public override string ToString() => Name;

    internal T Read(ReadOnlyMemory<byte>? content)
    {
        if (content is not { } bytes)
            return _initial;
        if (typeof(T) == typeof(string))
            return (T)(object)Encoding.UTF8.GetString(bytes.Span);
        if (typeof(T) == typeof(byte[]))
            return (T)(object)bytes.ToArray();
        try
        {
            return JsonSerializer.Deserialize<T>(bytes.Span, _format)!;
        }
        catch (JsonException e)
        {
            throw new FormatException($"register '{Name}' holds no {typeof(T).Name}: {e.Message}", e);
        }
    }

    internal ReadOnlyMemory<byte> Write(T value) => value switch
    {
        null when typeof(T) == typeof(string) || typeof(T) == typeof(byte[]) =>
            throw new ArgumentNullException(nameof(value), $"Register '{Name}' cannot store a null {typeof(T).Name}. Use an empty one."),
        string text => Encoding.UTF8.GetBytes(text),
        byte[] bytes => bytes.ToArray(),
        _ => JsonSerializer.SerializeToUtf8Bytes(value, _format),
    };
}
