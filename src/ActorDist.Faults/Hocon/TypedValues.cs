using Akka.Configuration;

namespace ActorDist.Faults.Hocon;

/// <summary>
/// Reads typed settings. Unlike Akka's readers, these name the setting in their errors. When reading from a section, pass its path as
/// <c>within</c>, so that errors show the full name.
/// </summary>
internal static class TypedValues
{
    /// <summary>Reads an integer.</summary>
    /// <exception cref="ConfigurationException">The value is not an integer.</exception>
    public static int Whole(this Config config, string name, string? within = null) =>
        Read(config, name, within, "a whole number", () => config.GetInt(name));

    /// <summary>Reads a Boolean.</summary>
    /// <exception cref="ConfigurationException">The value is neither on nor off.</exception>
    public static bool Switch(this Config config, string name, string? within = null) =>
        Read(config, name, within, "on or off", () => config.GetBoolean(name));

    /// <summary>Reads a duration.</summary>
    /// <exception cref="ConfigurationException">The value is not a duration.</exception>
    public static TimeSpan Time(this Config config, string name, string? within = null) =>
        Read(config, name, within, "a time such as 5s", () => config.GetTimeSpan(name));

    /// <summary>Reads a size in bytes.</summary>
    /// <exception cref="ConfigurationException">The value is not a size.</exception>
    public static long Size(this Config config, string name, string? within = null) => Read(
        config, name, within, "a size such as 64 KiB", () => config.GetByteSize(name) ?? throw new FormatException("the size is missing"));

    private static T Read<T>(Config config, string name, string? within, string kind, Func<T> read)
    {
        try
        {
            return read();
        }
        catch (Exception e) when (e is FormatException or NotSupportedException or OverflowException)
        {
            var path = within is null ? name : $"{within}.{name}";
            throw new ConfigurationException($"{path} must be {kind}; it is '{config.GetString(name)}'.", e);
        }
    }
}
