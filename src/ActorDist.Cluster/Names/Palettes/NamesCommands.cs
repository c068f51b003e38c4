using ActorDist.Cluster.Commands;
using ActorDist.Management.Commands;
using Akka.Actor;

namespace ActorDist.Cluster.Names.Palettes;

/// <summary>Handles the commands of <see cref="NamesPalette"/>.</summary>
internal sealed class NamesCommands : CommandHandlerActor
{
    private readonly ExistingNames _names;

    public NamesCommands(ExistingNames names)
        : base(NamesPalette.Definition)
    {
        _names = names;
        Process("list", (_, arguments) => List(
            arguments.Required("kind"), arguments.ArgumentValue("begins") ?? "", arguments.ArgumentValue("after") ?? "",
            arguments.Integer("count", 1, NamesPalette.MaxNames)));
    }

    /// <summary>Asks for one more name than it shows, to learn whether the list goes on.</summary>
    private void List(string kind, string begins, string after, int count) => _ = _names.ListAsync(kind, begins, after, count + 1).PipeTo(
        Sender,
        Self,
        found => Page(kind, [.. found.Take(count)], found.Count > count ? found[count - 1] : null),
        e => new ErroredCommandResponse(e.Message));

    private static CommandResponse Page(string kind, string[] names, string? next)
    {
        var note = next is null ? null : TerminalText.Escape($"(more names follow; continue with --after \"{next}\")");
        return CommandResponse.Rows(names.Select(TerminalText.Escape).DefaultIfEmpty("none"), note, new { Kind = kind, Names = names, Next = next });
    }
}
