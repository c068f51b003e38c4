using System.Globalization;
using Akka.Configuration.Hocon;

namespace ActorDist.Node.Configuration;

/// <summary>Infers a setting's type from its default. Akka reads a value of the wrong shape as empty, and many values only late.</summary>
internal static class SettingTypes
{
    /// <summary>Describes the expected type, or returns null if the value has it.</summary>
    public static string? Mismatch(string path, HoconValue value, HoconValue usual)
    {
        if (usual.IsObject())
            return value.IsObject() ? null : "a section in { }";
        if (IsList(usual))
            return IsList(value) && value.GetArray().All(item => item.GetString() is not null) ? null : "a list such as [\"a\", \"b\"]";
        if (usual.GetString() is not { } example)
            return null;
        // Check the value's type only for Akka's settings. Each capability validates its own section, with exact limits.
        var isAkka = path.StartsWith("akka.", StringComparison.Ordinal);
        if (value.GetString() is not { } text)
            return isAkka && example.Length == 0 && value.IsString() ? null : "a single value, not a list, a section or null";
        // Accept any switch or quantity, because many of Akka's times and numbers can be "off", and many switches take a time or number.
        if (!isAkka || IsSwitch(text) || IsQuantity(value) || path is "akka.remote.log-remote-lifecycle-events")
            return null;
        return IsSwitch(example) ? $"on or off; it is '{text}'"
            : IsQuantity(usual) ? $"a value such as {example}; it is '{text}'"
            : null;
    }

    private static bool IsList(HoconValue value) => value.Values.Exists(part => part is HoconArray);

    private static bool IsSwitch(string text) => text.ToLowerInvariant() is "on" or "off" or "true" or "false" or "yes" or "no";

    private static bool IsQuantity(HoconValue value) => value.GetString() switch
    {
        "infinite" => true,
        var text when double.TryParse(text, CultureInfo.InvariantCulture, out _) => true,
        [>= '0' and <= '9', ..] => Parses(() => value.GetTimeSpan()) || Parses(() => value.GetByteSize()),
        _ => false,
    };

    private static bool Parses(Action read)
    {
        try
        {
            read();
            return true;
        }
        catch (Exception e) when (e is FormatException or OverflowException)
        {
            return false;
        }
    }
}
