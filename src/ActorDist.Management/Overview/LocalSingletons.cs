using ActorDist.Management.AkkaBindings;
using Akka.Actor;
using Akka.Cluster.Tools.Singleton;

namespace ActorDist.Management.Overview;

/// <summary>Finds singleton managers and proxies in the actor hierarchy, because Akka keeps no list of them.</summary>
internal sealed class LocalSingletons(ExtendedActorSystem system)
{
    private const int MaxNestedActors = 10_000;
    private const int SearchIntervalMs = 5000;

    private ActorRefWithCell[] _managers = [];
    private string[] _proxiedPaths = [];
    private long _nextSearch;

    /// <summary>Tells the singleton instance from its manager's other child, which has a generated name.</summary>
    public static bool IsInstance(IActorRef child) => !child.Path.Name.StartsWith('$');

    public IReadOnlyList<SingletonReport> Read()
    {
        if (Environment.TickCount64 >= _nextSearch)
            Search();
        return
        [
            .. _managers.Select(manager => new SingletonReport(manager.Path.ToStringWithoutAddress(), manager.Children.Any(IsInstance)))
                .Concat(_proxiedPaths.Select(path => new SingletonReport(path, IsRunning: false)))
                .DistinctBy(singleton => singleton.Path, StringComparer.Ordinal),
        ];
    }

    private void Search()
    {
        _nextSearch = Environment.TickCount64 + SearchIntervalMs;
        var actors = ((ActorRefWithCell)system.Guardian).Children.OfType<ActorRefWithCell>().ToList();
        var limit = actors.Count + MaxNestedActors;
        for (var i = 0; i < actors.Count && actors.Count < limit; i++)
            actors.AddRange(actors[i].Children.OfType<ActorRefWithCell>().Take(limit - actors.Count));
        actors.AddRange(LocalRegions.Of(system).Actors.OfType<ActorRefWithCell>());

        // Underlying is null for an actor that is still being created.
        _managers = [.. actors.Where(actor => actor.Underlying?.Props?.Type == typeof(ClusterSingletonManager))];
        _proxiedPaths =
        [
            .. actors.Select(actor => actor.Underlying?.Props).Where(props => props?.Type == typeof(ClusterSingletonProxy))
                .SelectMany(props => props!.Arguments.OfType<string>()).Select(path => $"/{path.Trim('/')}"),
        ];
    }
}
