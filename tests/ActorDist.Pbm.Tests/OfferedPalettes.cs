using ActorDist.Autoscale.Palettes;
using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Names;
using ActorDist.Pbm.Protocol;

namespace ActorDist.Pbm.Tests;

/// <summary>Every palette that a node may offer, both as the node defines it and as a client receives it.</summary>
internal static class OfferedPalettes
{
    public static IReadOnlyList<CommandPalette> Node { get; } =
    [
        .. new[] { typeof(CommandPalette).Assembly, typeof(NameKinds).Assembly, typeof(AutoscalePalette).Assembly }
            .SelectMany(assembly => assembly.GetTypes())
            .Where(type => type.IsSubclassOf(typeof(CommandPaletteHandler)))
            .Select(type => (CommandPalette)type.GetProperty("Definition")!.GetValue(obj: null)!)
            .OrderBy(palette => palette.ModuleName, StringComparer.Ordinal),
    ];

    public static IReadOnlyList<PbmFrames.Palette> Client { get; } =
    [
        .. Node.Select(palette => new PbmFrames.Palette(palette.ModuleName, palette.Description, [
            .. palette.Commands.Select(command => new PbmFrames.Command(command.Name, command.Description, command.IsStreaming, [
                .. command.Arguments.Select(argument => new PbmFrames.Argument(
                    argument.Name, argument.Description, argument.Switch, argument.IsMandatory, argument.AllowsMultiple, !argument.TakesValue, argument.DefaultValues)
                {
                    Names = NameKinds.Of(palette.ModuleName, command.Name, argument.Name),
                }),
            ])),
        ])),
    ];
}
