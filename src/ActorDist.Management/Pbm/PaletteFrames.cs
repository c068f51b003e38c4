using ActorDist.Cluster.Commands;
using static ActorDist.Management.Pbm.CommandFrames;

namespace ActorDist.Management.Pbm;

/// <summary>Writes palettes as the frames that a client downloads in the hello.</summary>
internal static class PaletteFrames
{
    public static PaletteFrame Of(CommandPalette palette, ListenerSettings settings) =>
        new(palette.ModuleName, palette.Description, [.. palette.Commands.Select(command => Of(palette.ModuleName, command, settings))]);

    private static CommandFrame Of(string palette, CommandDefinition command, ListenerSettings settings) => new(
        command.Name,
        command.Description,
        command.IsStreaming,
        [.. command.Arguments.Select(argument => Of(argument) with { Names = settings.NameKindOf(palette, command.Name, argument.Name) })]);

    private static ArgumentFrame Of(ArgumentDefinition argument) => new(
        argument.Name,
        argument.Description,
        argument.Switch,
        argument.IsMandatory,
        argument.AllowsMultiple,
        Flag: !argument.TakesValue,
        argument.DefaultValues)
    {
        Generated = argument.IsGeneratedKey ? true : null,
    };
}
