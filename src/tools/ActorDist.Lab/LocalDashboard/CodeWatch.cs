using System.Diagnostics;
using ActorDist.Harness.Applications;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Applications;
using ActorDist.Lab.Traffic;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.LocalDashboard;

/// <summary>Tells the page which program the nodes run, and whether it is outdated. It rereads the sources at most every 2 s.</summary>
internal sealed class CodeWatch
{
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(2);

    private readonly Lock _gate = new();
    private object? _known;
    private long _readAt;

    /// <summary>Null while the cluster's folder is being deleted.</summary>
    public object? Read(ClusterHome home)
    {
        lock (_gate)
        {
            if (home.Nodes.Count > 0 && (_known is null || Stopwatch.GetElapsedTime(_readAt) > MaxAge))
            {
                _known = new
                {
                    OldNodes = OldCode.NodesOf(home),
                    Restart = Installation.Current.Hint("cluster.sh restart"),
                    App = home.Spec.App is { } app ? Describe(home, app) : null,
                };
                _readAt = Stopwatch.GetTimestamp();
            }

            return _known;
        }
    }

    private static object Describe(ClusterHome home, AppSpec app) => new
    {
        app.Name,
        Routes = DefaultRoutes(app),
        Addresses = home.Nodes.ToDictionary(node => node.Name, node => node.Spec.AppHttp, StringComparer.Ordinal),
    };

    private static IReadOnlyList<string> DefaultRoutes(AppSpec app)
    {
        try
        {
            return AppLoad.DefaultRoutesOf(app);
        }
        catch (Exception e) when (e is ClusterException or IOException)
        {
            // The file is being edited. A start of traffic reports the mistake.
            return [];
        }
    }
}
