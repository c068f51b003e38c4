using System.Text.RegularExpressions;
using ActorDist.Node.Configuration;
using Akka.Configuration;

namespace ActorDist.Node.Provisioning;

/// <summary>Changes single settings in a file that the operator may have edited, and keeps its comments and layout.</summary>
internal static class SettingsEdit
{
    /// <summary>Replaces the value that is in effect. If it is not on a line of its own, appends a line that overrides it.</summary>
    /// <param name="text">The file.</param>
    /// <param name="path">The setting's full path.</param>
    /// <param name="value">The value, in HOCON.</param>
    public static string With(this string text, string path, string value)
    {
        var (line, key) = ($"{path} = {value}\n", Regex.Escape(path.Split('.')[^1]));
        var wanted = ValueIn(line);
        return Regex.Matches(text, $@"(?<=[\s.]{key} = )(?:""[^""\\\n]*""|\[.*\]|\w+)$", RegexOptions.Multiline, TimeSpan.FromSeconds(10))
            .Select(old => text[..old.Index] + value + text[(old.Index + old.Length)..])
            .Prepend(text)
            .FirstOrDefault(edited => string.Equals(ValueIn(edited), wanted, StringComparison.Ordinal)) ?? $"{text.TrimEnd()}\n{line}";

        string? ValueIn(string file) => Parse(file).GetValue(path)?.ToString();
    }

    public static Config Parse(string text) => ConfigurationFactory.ParseString(HoconSyntax.Normalize(text, "node.conf", true));
}
