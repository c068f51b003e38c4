using ActorDist.Management.Problems;
using Akka.Actor;

namespace ActorDist.Node.Actors;

/// <summary>Counts a node's actors by walking their cells. It sends no message, so it never waits for a busy actor.</summary>
internal static class ActorCensus
{
    public const int MaxActors = 1_000_000;
    public const int MaxShards = 2000;

    public static NodeActors Take(ExtendedActorSystem system)
    {
        var tallies = new Dictionary<Type, Tally>();
        var walk = new ActorWalk(system);
        var visited = 0;
        do
        {
            foreach (var actor in walk.Step())
                Add(tallies, actor.Underlying);
            visited += ActorWalk.ActorsPerStep;
        }
        while (!walk.HasEndedPass && visited < MaxActors);

        var shards = new LocalEntities(system).Shards().Take(MaxShards + 1).ToList();
        List<string> gaps = [];
        if (!walk.HasEndedPass)
            gaps.Add($"Only the first {MaxActors} actors were counted.");
        if (shards.Count > MaxShards)
            gaps.Add($"Only {MaxShards} shards are listed.");

        var rows = tallies.GroupBy(each => (Name: TypeNames.Of(each.Key), IsAkkas: !TypeNames.IsApplications(each.Key)), each => each.Value)
            .Select(same => new ActorRow(same.Key.Name, same.Key.IsAkkas, same.Sum(each => each.Count), same.Sum(each => each.Mailbox)));
        return new NodeActors([.. rows.OrderBy(row => row.Type, StringComparer.Ordinal)], [.. shards.Take(MaxShards)], gaps);
    }

    private static void Add(Dictionary<Type, Tally> tallies, ICell? cell)
    {
        // An actor loses its props after its mailbox is closed, so they are read first.
        if (cell?.Props is not { } props || cell.IsTerminated)
            return;

        var type = TypeNames.TypeOf(props);
        if (!tallies.TryGetValue(type, out var tally))
            tallies[type] = tally = new Tally();
        tally.Count++;
        if (cell.HasMessages)
            tally.Mailbox += cell.NumberOfMessages;
    }

    private sealed class Tally
    {
        public long Count { get; set; }

        public long Mailbox { get; set; }
    }
}
