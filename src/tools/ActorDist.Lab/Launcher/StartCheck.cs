using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Launcher;

/// <summary>Finds the mistakes in an <c>up</c> command before it stops or deletes anything.</summary>
internal static class StartCheck
{
    /// <exception cref="ClusterException">A port is taken by something other than this folder's own processes.</exception>
    public static void RequirePorts(ClusterHome home, ClusterSpec spec)
    {
        var own = home.Alive.SelectMany(node => node.Spec.Ports).ToList();
        if (home.Cloud is { State: not NodeState.Ended } running)
            own.Add(running.Spec.Port);

        foreach (var node in spec.Nodes)
            FreePorts.Require(node.Name, node.Ports.Except(own));
        if (spec.Cloud is { } cloud && !own.Contains(cloud.Port))
            FreePorts.Require(CloudSpec.Name, [cloud.Port]);
    }

    /// <summary>Asks the node's program, in a temporary folder and on other ports.</summary>
    /// <exception cref="ClusterException">The nodes would reject their settings.</exception>
    public static async Task RequireValidSettingsAsync(ClusterSpec spec, CancellationToken cancellation)
    {
        // Only a start can tell whether an application accepts its settings.
        if (spec.App is not null)
            return;

        var folder = Directory.CreateTempSubdirectory("actordist-check-");
        try
        {
            var trial = spec with { Nodes = [.. spec.Nodes.Select(each => NodeSpec.WithFreePorts(each.Number))] };
            var node = new NodeProcess(Path.Combine(folder.FullName, "node"), trial.Nodes[0]);
            if (await node.CheckSettingsAsync(trial, cancellation) is { } problem)
                throw new ClusterException($"Nothing was changed, because the nodes would not start: {problem}");
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }
}
