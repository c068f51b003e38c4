using System.Diagnostics;

namespace ActorDist.Testbed.Processes;

/// <summary>Starts a program through a shell without losing any of its environment.</summary>
internal static class ShellCommand
{
    private const string Alias = "ACTORDIST_CARRIED_";

    /// <summary>
    /// Makes <paramref name="start"/> run its program through <paramref name="wrapper"/>, which must exec its remaining arguments. Call
    /// this after the environment is complete.
    /// </summary>
    public static void Wrap(ProcessStartInfo start, params string[] wrapper)
    {
        string[] words = [.. wrapper[1..], .. CarryVariables(start.Environment), start.FileName, .. start.ArgumentList];
        start.FileName = wrapper[0];
        start.ArgumentList.Clear();
        foreach (var word in words)
            start.ArgumentList.Add(word);
    }

    /// <summary>
    /// dash drops a variable whose name is not a shell identifier, such as <c>ConnectionStrings__orders-db</c>. So its value passes the
    /// shell under an alias, and the returned <c>env</c> command restores the name. No value appears on a command line.
    /// </summary>
    private static string[] CarryVariables(IDictionary<string, string?> environment)
    {
        var dropped = environment.Where(variable => variable.Value is not null && !IsIdentifier(variable.Key)).ToList();
        if (dropped.Count == 0)
            return [];

        List<string> removals = [];
        List<string> assignments = [];
        foreach (var (number, variable) in dropped.Index())
        {
            environment[$"{Alias}{number}"] = variable.Value;
            removals.Add($"-u {Alias}{number}");
            assignments.Add($"'{Escape(variable.Key)}'=${{{Alias}{number}}}");
        }

        return ["env", "-S", string.Join(' ', [.. removals, "--", .. assignments])];
    }

    private static bool IsIdentifier(string name) =>
        name is [not (>= '0' and <= '9'), ..] && name.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '_');

    private static string Escape(string name) =>
        name.Replace(@"\", @"\\", StringComparison.Ordinal).Replace("'", @"\'", StringComparison.Ordinal);
}
