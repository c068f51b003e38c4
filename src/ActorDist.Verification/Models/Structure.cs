using System.Collections;
using System.Collections.Concurrent;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace ActorDist.Verification.Models;

/// <summary>Compares and prints the values of user-defined models by their contents.</summary>
internal static class Structure
{
    /// <summary>Bounds the recursion into values that refer to themselves.</summary>
    private const int DeepestNesting = 64;

    private static readonly ConcurrentDictionary<Type, (FieldInfo[] Fields, bool IsUnordered)> Shapes = new();

    public static bool AreEqual(object? x, object? y, int depth = 0)
    {
        if (Equals(x, y))
            return true;
        if (x is null or string || y is null or string || depth == DeepestNesting)
            return false;
        var (fields, isUnordered) = Shapes.GetOrAdd(x.GetType(), ShapeOf);
        return (x, y) switch
        {
            (JsonNode first, JsonNode second) => JsonNode.DeepEquals(first, second),
            (JsonElement first, JsonElement second) => JsonElement.DeepEquals(first, second),
            (ReadOnlyMemory<byte> first, ReadOnlyMemory<byte> second) => first.Span.SequenceEqual(second.Span),
            _ when fields.Length > 0 =>
                x.GetType() == y.GetType() && Array.TrueForAll(fields, field => AreEqual(field.GetValue(x), field.GetValue(y), depth + 1)),
            (IEnumerable first, IEnumerable second) => HaveSameItems([.. first.Cast<object?>()], [.. second.Cast<object?>()], isUnordered, depth + 1),
            _ => false,
        };
    }

    public static string Describe(object? value, int depth = 0)
    {
        const int Listed = 20;
        const int DeepestListed = 3;
        if (value is string or JsonNode or ValueSequence || value is not IEnumerable items || depth == DeepestListed)
            return $"{value}";
        var shown = items.Cast<object?>().Take(Listed + 1).Select((item, index) => index < Listed ? Describe(item, depth + 1) : "...");
        return $"[{string.Join(", ", shown)}]";
    }

    private static bool HaveSameItems(List<object?> first, List<object?> second, bool isUnordered, int depth)
    {
        if (first.Count != second.Count)
            return false;
        for (var index = 0; index < first.Count; index++)
        {
            var match = second.FindIndex(index, isUnordered ? second.Count - index : 1, item => AreEqual(first[index], item, depth));
            if (match < 0)
                return false;
            second[match] = second[index];
        }

        return true;
    }

    /// <summary>Records, tuples and types without an Equals of their own are compared by their fields.</summary>
    private static (FieldInfo[] Fields, bool IsUnordered) ShapeOf(Type type)
    {
        var equals = type.GetMethod(nameof(Equals), BindingFlags.Public | BindingFlags.Instance, [type])!;
        var hasDefaultEquals = equals.DeclaringType == typeof(object) || equals.DeclaringType == typeof(ValueType);
        var isByFields = equals.IsDefined(typeof(CompilerGeneratedAttribute)) || type.IsAssignableTo(typeof(ITuple))
            || (!type.IsAssignableTo(typeof(IEnumerable)) && (hasDefaultEquals || type.IsDefined(typeof(CompilerGeneratedAttribute))));
        var fields = new List<FieldInfo>();
        for (var each = type; isByFields && each is not null; each = each.BaseType)
            fields.AddRange(each.GetFields(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly));
        Type[] unordered = [typeof(ISet<>), typeof(IReadOnlySet<>), typeof(IDictionary<,>), typeof(IReadOnlyDictionary<,>)];
        return ([.. fields], Array.Exists(type.GetInterfaces(), each => each.IsGenericType && unordered.Contains(each.GetGenericTypeDefinition())));
    }
}
