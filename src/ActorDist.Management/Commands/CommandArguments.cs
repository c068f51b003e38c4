using System.Globalization;
using System.Text;
using ActorDist.Core;
using ActorDist.Management.Commands;

namespace ActorDist.Cluster.Commands;

/// <summary>The arguments of a <see cref="Command"/> by their names, with defaults filled in.</summary>
public sealed class CommandArguments(Command command)
{
    /// <summary>Returns the argument's values, or else its default, or else an empty list.</summary>
    /// <param name="name">An <see cref="ArgumentDefinition.Name"/> of the command. An unknown name throws.</param>
    public IReadOnlyList<string> ArgumentValues(string name)
    {
        var definition = command.Definition.ArgumentsByName[name];
        var values = command.Arguments.Where(a => definition.Switch.Contains(a.Switch, StringComparer.Ordinal)).Select(a => a.Value).ToList();
        return values.Count > 0 ? values : [.. definition.DefaultValues.Take(1)];
    }

    /// <summary>The first value of the argument or its default, or null.</summary>
    public string? ArgumentValue(string name) => ArgumentValues(name) is [var first, ..] ? first : null;

    /// <summary>Whether the command defines this argument.</summary>
    public bool Takes(string name) => command.Definition.ArgumentsByName.ContainsKey(name);

    /// <summary>True when the flag was given.</summary>
    public bool Has(string name)
    {
        var definition = command.Definition.ArgumentsByName[name];
        return command.Arguments.Any(a => definition.Switch.Contains(a.Switch, StringComparer.Ordinal));
    }

    /// <summary>Returns the user's idempotency key, or else the one that the client generated, or null.</summary>
    /// <param name="name">The key's argument. The command need not define it.</param>
    /// <param name="needsKey">False if these arguments make a repeat harmless, so that a generated key would only cost time.</param>
    /// <exception cref="CommandRefusedException">The key is a placeholder.</exception>
    internal string? IdempotencyKey(string name, bool needsKey = true)
    {
        if (!Takes(name))
            return null;
        if (ArgumentValue(name) is { } given)
        {
            // Each command has its own error for an empty key.
            if (given.Length > 0 && SentKey.PlaceholderError($"'{name}'", given) is { } error)
                throw new CommandRefusedException(error);
            return SentKey.Declines(given) ? null : given;
        }

        return needsKey && command.Definition.ArgumentsByName[name].IsGeneratedKey ? command.OfferedKey : null;
    }

    /// <summary>The value of a mandatory argument or of one with a default.</summary>
    public string Required(string name) =>
        ArgumentValue(name) ?? throw new CommandRefusedException($"{command.Name} needs a value for '{name}'");

    /// <summary>Parses the value as an integer.</summary>
    /// <exception cref="CommandRefusedException">The value is not an integer or is out of range.</exception>
    public int Integer(string name, int minimum, int maximum) => (int)Number(name, minimum, maximum);

    /// <summary>The value as a whole number of 64 bits.</summary>
    /// <inheritdoc cref="Integer"/>
    public long Number(string name, long minimum = long.MinValue, long maximum = long.MaxValue)
    {
        var text = Required(name);
        if (long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var value) && value >= minimum && value <= maximum)
            return value;
        var fault = text.Length > 0 ? NumberText.Fault(Encoding.UTF8.GetBytes(text)) : null;
        throw new CommandRefusedException(
            $"'{name}' must be a whole number from {minimum} to {maximum}, not '{TerminalText.Escape(text)}'{(fault is null ? "" : $": {fault}")}");
    }

    /// <summary>Parses the value as a duration in the format of <see cref="DurationText"/>.</summary>
    /// <exception cref="CommandRefusedException">The value is malformed or out of range.</exception>
    public TimeSpan Duration(string name, TimeSpan minimum, TimeSpan maximum)
    {
        var text = Required(name);
        if (DurationText.TryParse(text, out var duration) && duration >= minimum && duration <= maximum)
            return duration;
        throw new CommandRefusedException(
            $"'{name}' must be a duration such as 500ms, 5s or 1m from {DurationText.Format(minimum)} to {DurationText.Format(maximum)}, not '{text}'");
    }
}
