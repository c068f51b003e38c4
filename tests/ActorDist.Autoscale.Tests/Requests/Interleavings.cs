namespace ActorDist.Autoscale.Tests.Requests;

/// <summary>
/// Runs a scenario once for every order of its register operations. Sleep sets (Godefroid, 1996) skip an order that differs from an
/// earlier one only in operations that commute. A crash needs no case of its own: its lost operation is one that comes last.
/// </summary>
internal static class Interleavings
{
    /// <param name="prepare">Sets a cluster up, and returns the concurrent work with its assertions.</param>
    /// <returns>The number of complete runs.</returns>
    public static int Explore(Func<ModelCluster, Func<Task>> prepare)
    {
        List<(int Chosen, int Choices)> path = [];
        var runs = 0;
        do
        {
            if (Run(prepare, path))
                runs++;
        }
        while (Advance(path));

        return runs;
    }

    /// <summary>Follows the path, and extends it by first choices. Returns false if the rest was covered by an earlier run.</summary>
    private static bool Run(Func<ModelCluster, Func<Task>> prepare, List<(int Chosen, int Choices)> path)
    {
        var cluster = new ModelCluster(1);
        var start = prepare(cluster);
        List<HeldOperation> held = [];
        List<HeldOperation> asleep = [];
        Task? work = null;
        cluster.Held = held;
        cluster.After(0, () => work = start());
        cluster.Run();
        for (var depth = 0; held.Count > 0; depth++)
        {
            var awake = held.Except(asleep).ToList();
            if (awake.Count == 0)
                return false;
            if (depth == path.Count)
                path.Add((0, awake.Count));
            if (path[depth].Choices != awake.Count)
                throw new InvalidOperationException("The scenario is not deterministic.");

            var next = awake[path[depth].Chosen];
            asleep = [.. asleep.Concat(awake.Take(path[depth].Chosen)).Where(next.CommutesWith)];
            held.Remove(next);
            cluster.After(0, next.Apply);
            cluster.Run();
        }

        if (!work!.IsCompleted)
            throw new InvalidOperationException("The scenario waits for something other than a register.");
        work.GetAwaiter().GetResult();
        return true;
    }

    private static bool Advance(List<(int Chosen, int Choices)> path)
    {
        while (path is [.., var (chosen, choices)])
        {
            if (chosen + 1 < choices)
            {
                path[^1] = (chosen + 1, choices);
                return true;
            }

            path.RemoveAt(path.Count - 1);
        }

        return false;
    }
}
