using System.Collections;
using System.Reflection;
using System.Runtime.CompilerServices;
using ActorDist.Node.Actors;

namespace ActorDist.Agent.Tapping;

/// <summary>The contents of a message as short text. It runs the application's code, so it is used only on request.</summary>
internal static class MessageText
{
    public const int MaxLength = 300;

    private const int MaxDepth = 4;
    private const int MaxItems = 10;

    public static string Of(object message)
    {
        try
        {
            return Shorten(Write(message, MaxDepth));
        }
        catch (Exception e)
        {
            // The send must succeed as it would without the lab.
            return $"{TypeNames.Of(message.GetType())} (reading it threw {e.GetBaseException().GetType().Name})";
        }
    }

    public static string Shorten(string text) =>
        text.Length > MaxLength ? $"{string.Concat(text.EnumerateRunes().Take(MaxLength))} ..." : text;

    /// <summary>Like a record's own text, but with the items of collections.</summary>
    private static string Write(object? value, int depth)
    {
        if (value is null)
            return "null";

        var type = value.GetType();
        if (value is DictionaryEntry entry)
            return $"{Write(entry.Key, depth)}: {Write(entry.Value, depth)}";
        if (HasOwnText(type))
            return Shorten($"{value}");
        if (depth == 0)
            return TypeNames.Of(type);
        if (value is ICollection || Array.Exists(type.GetInterfaces(), IsCollection))
            return WriteItems((IEnumerable)value, depth);

        // The properties of a library's type, such as the result of a task, may block.
        if (!TypeNames.IsApplications(type))
            return TypeNames.Of(type);

        var properties = type.GetProperties(BindingFlags.Instance | BindingFlags.Public)
            .Where(property => property.GetMethod is { IsPublic: true } && property.GetIndexParameters().Length == 0)
            .Select(property => $"{property.Name} = {Write(property.GetValue(value), depth - 1)}");
        return Shorten($"{TypeNames.Of(type)} {{ {string.Join(", ", properties)} }}");
    }

    private static string WriteItems(IEnumerable collection, int depth)
    {
        var items = collection is IDictionary dictionary ? EntriesOf(dictionary) : collection.Cast<object?>();
        var texts = items.Take(MaxItems + 1).Select((item, index) => index < MaxItems ? Write(item, depth - 1) : "...");
        return Shorten($"[{string.Join(", ", texts)}]");
    }

    private static IEnumerable<object?> EntriesOf(IDictionary dictionary)
    {
        for (var entries = dictionary.GetEnumerator(); entries.MoveNext();)
            yield return entries.Entry;
    }

    /// <summary>A lazy sequence is no collection, and reading it could have effects.</summary>
    private static bool IsCollection(Type contract) =>
        contract.IsGenericType && contract.GetGenericTypeDefinition() == typeof(IReadOnlyCollection<>);

    /// <summary>A text that someone has written may leave out secrets, so it always wins.</summary>
    private static bool HasOwnText(Type? type)
    {
        for (; type is not null && type != typeof(object) && type != typeof(ValueType); type = type.BaseType)
        {
            var info = type.GetTypeInfo();
            var methods = info.GetDeclaredMethods(nameof(ToString)).Concat(info.GetDeclaredMethods("PrintMembers"));
            if (methods.Any(method => !method.IsDefined(typeof(CompilerGeneratedAttribute))))
                return true;
        }

        return false;
    }
}
