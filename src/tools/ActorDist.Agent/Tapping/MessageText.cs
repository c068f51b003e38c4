using System.Reflection;

namespace ActorDist.Agent.Tapping;

/// <summary>The contents of a message as short text. It runs the application's code, so it is used only on request.</summary>
internal static class MessageText
{
    public const int MaxLength = 300;

    public static string Of(object message)
    {
        try
        {
            var text = message.ToString() ?? "";
            return Shorten(string.Equals(text, $"{message.GetType()}", StringComparison.Ordinal) ? WithProperties(message) : text);
        }
        catch (Exception e)
        {
            // The send must succeed as it would without the lab.
            return $"{TypeLabel.Of(message.GetType()).Name} (reading it threw {e.GetBaseException().GetType().Name})";
        }
    }

    public static string Shorten(string text) =>
        text.Length > MaxLength ? $"{string.Concat(text.EnumerateRunes().Take(MaxLength))} ..." : text;

    /// <summary>Writes a class without a <c>ToString</c> like a record.</summary>
    private static string WithProperties(object message)
    {
        var properties = message.GetType().GetProperties(BindingFlags.Instance | BindingFlags.Public)
            .Where(property => property.GetMethod is { IsPublic: true } && property.GetIndexParameters().Length == 0)
            .Select(property => $"{property.Name} = {property.GetValue(message)}");
        return $"{TypeLabel.Of(message.GetType()).Name} {{ {string.Join(", ", properties)} }}";
    }
}
