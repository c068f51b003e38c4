using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Commands.Palettes;
using ActorDist.Management.Commands;
using Akka.Actor;

namespace ActorDist.Management.Palettes;

/// <summary>Serves <see cref="LogPalette"/>.</summary>
internal sealed class LogCommands : CommandHandlerActor
{
    public LogCommands(IActorRef memory, ILogThreshold? threshold)
        : base(LogPalette.Definition)
    {
        Process("peek", (_, arguments) => memory.Forward(new LogMemory.Peek(arguments.Integer("count", 1, LogMemory.Capacity))));
        Process("tail", (_, arguments) => Context.ActorOf(LogTail.Props(Sender, Rank(arguments.Required("level")))));
        Process("level", (_, arguments) => Level(threshold, arguments.ArgumentValue("level")?.ToLowerInvariant()));
    }

    private void Level(ILogThreshold? threshold, string? wanted)
    {
        if (threshold is null)
            throw new CommandRefusedException("this node's log level cannot be changed");
        if (wanted is not null && !ILogThreshold.Levels.Contains(wanted, StringComparer.Ordinal))
            throw new CommandRefusedException($"unknown level '{wanted}'; levels: {string.Join(", ", ILogThreshold.Levels)}");
        if (wanted is not null)
            threshold.Level = wanted;
        Reply(threshold.Level, new { threshold.Level });
    }

    private static int Rank(string level) => Array.IndexOf(LogRow.Levels, level.ToLowerInvariant()) is >= 0 and var rank
        ? rank
        : throw new CommandRefusedException($"unknown level '{level}'; levels: {string.Join(", ", LogRow.Levels)}");
}
