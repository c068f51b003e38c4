using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Events.Gathering;
using ActorDist.Management.Commands;

namespace ActorDist.Cluster.Events.Palettes;

/// <summary>Handles the commands of <see cref="EventsPalette"/>.</summary>
internal sealed class EventsCommands : CommandHandlerActor
{
    private static readonly TimeSpan Oldest = TimeSpan.FromHours(1);

    public EventsCommands(GatheredEvents gathered)
        : base(EventsPalette.Definition)
    {
        Process("kinds", _ => Reply(string.Join('\n', EventKinds.Names), new { Kinds = EventKinds.Names }));
        Process("tail", (_, arguments) =>
        {
            var kinds = Read(EventKinds.Parse, arguments.ArgumentValue("kinds") ?? "");
            var after = arguments.ArgumentValue("after");
            var position = Read(EventPosition.Parse, after ?? "");
            // A client that resumes from a position gets all later events, regardless of age.
            var since = after is null ? DateTimeOffset.UtcNow - arguments.Duration("since", TimeSpan.Zero, Oldest) : DateTimeOffset.MinValue;
            var reader = gathered.TryOpen(position) ?? throw new CommandRefusedException(
                $"this node has reached its limit of {gathered.Readers} event readers (actordist.events.max-readers). Use another node");
            Context.ActorOf(EventTail.Props(Sender, reader, kinds, since));
        });
    }

    private static T Read<T>(Func<string, T> parse, string text)
    {
        try
        {
            return parse(text);
        }
        catch (FormatException e)
        {
            throw new CommandRefusedException(e.Message);
        }
    }
}
