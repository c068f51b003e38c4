using System.CommandLine;
using System.CommandLine.Completions;
using System.Globalization;
using ActorDist.Autoscale.Palettes;
using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Names;
using Command = System.CommandLine.Command;

namespace ActorDist.Architecture.Tests.Reference;

/// <summary>Describes commands and their options as Markdown blocks.</summary>
internal static class CommandReference
{
    private static readonly string[] Header = ["Option", "Default", "Description"];

    public static IEnumerable<string> OfPalettes()
    {
        var palettes = new[] { typeof(CommandPalette).Assembly, typeof(NameKinds).Assembly, typeof(AutoscalePalette).Assembly }
            .SelectMany(assembly => assembly.GetTypes())
            .Where(type => type.IsSubclassOf(typeof(CommandPaletteHandler)))
            .Select(type => (CommandPalette)type.GetProperty("Definition")!.GetValue(obj: null)!)
            .OrderBy(palette => palette.ModuleName, StringComparer.Ordinal)
            .ToArray();
        yield return "# pbm commands";
        yield return "[Use pbm](../use/pbm.md) covers the syntax, global options and exit codes.";
        yield return Markdown.Table(
            ["Palette", "Description"],
            palettes.Select(palette => new[] { $"[{palette.ModuleName}](#{palette.ModuleName})", palette.Description }));
        foreach (var palette in palettes)
        {
            yield return $"## {palette.ModuleName}";
            foreach (var command in palette.Commands)
            {
                yield return $"### {palette.ModuleName} {command.Name}";
                yield return command.Description;
                yield return Markdown.Table(Header, command.Arguments.Select(Row));
            }
        }
    }

    public static IEnumerable<string> Of(string name, Command command)
    {
        yield return $"{(command.Parents.Any() ? "##" : "#")} {name}";
        var description = command.Description?.ReplaceLineEndings("\n") ?? "";
        yield return description.Contains('\n', StringComparison.Ordinal) ? $"```text\n{description}\n```" : description;
        yield return Markdown.Table(Header, command.Arguments.Select(Row).Concat(command.Options.Where(IsListed).Select(Row)));

        // Each experiment is also a command, with the options of `run`.
        var experiments = command.Subcommands.Where(below => below.Name is "run")
            .SelectMany(run => run.Arguments).SelectMany(Choices).ToHashSet(StringComparer.Ordinal);
        var listed = command.Subcommands.Where(below => !below.Hidden && !experiments.Contains(below.Name));
        foreach (var block in listed.SelectMany(below => Of($"{name} {below.Name}", below)))
            yield return block;
    }

    /// <summary>--help and --version have actions, and descriptions in the machine's language.</summary>
    private static bool IsListed(Option option) => option is { Hidden: false, Action: null };

    private static string[] Row(ArgumentDefinition argument) =>
    [
        Markdown.Code(string.Join(", ", argument.Switch) + (argument.TakesValue ? $" <{argument.Name}>" : "")),
        argument.IsMandatory ? "required" : Markdown.Code(argument.DefaultValues is [var first, ..] ? first : null),
        argument.Description + (argument.AllowsMultiple ? " (repeatable)" : ""),
    ];

    private static string[] Row(Argument argument) =>
        [Markdown.Code($"<{argument.Name}>"), argument.Arity.MinimumNumberOfValues > 0 ? "required" : "", argument.Description ?? ""];

    private static string[] Row(Option option)
    {
        var value = option.HelpName ?? string.Join('|', Choices(option).DefaultIfEmpty("value"));
        var names = string.Join(", ", option.Aliases.Order(StringComparer.Ordinal).Append(option.Name));
        return [Markdown.Code(option.ValueType == typeof(bool) ? names : $"{names} <{value}>"), Default(option), option.Description ?? ""];
    }

    private static IEnumerable<string> Choices(Symbol symbol) =>
        symbol.GetCompletions(CompletionContext.Empty).Select(choice => choice.Label).Order(StringComparer.Ordinal);

    /// <summary>An option whose default depends on the environment explains it in its description.</summary>
    private static string Default(Option option)
    {
        if (option.Required)
            return "required";
        if (!option.HasDefaultValue || option.Description?.Contains("(default:", StringComparison.Ordinal) == true)
            return "";
        return Markdown.Code(option.GetDefaultValue() switch
        {
            false => null,
            Array values => string.Join(", ", values.Cast<object>()),
            var value => Convert.ToString(value, CultureInfo.InvariantCulture),
        });
    }
}
