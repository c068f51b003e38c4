namespace ActorDist.ExerciseHost;

/// <summary>Replaces a value while one replica is cut off, and then reads it through the nodes that are most likely to miss it.</summary>
internal sealed class QuorumWorkload(ExerciseCluster cluster)
{
    /// <summary>Each fails after 3 s. Together they outlast the failure detector, which the earlier rounds have made slow.</summary>
    private const int LoneWrites = 10;

    /// <summary>Lets delayed messages arrive, and heartbeats resume before a node is downed.</summary>
    private static readonly TimeSpan Calm = TimeSpan.FromSeconds(2);

    private int _rounds;

    public async Task<string> RunAsync(Random random)
    {
        var nodes = ExerciseCluster.Nodes;
        random.Shuffle(nodes);
        for (var turn = 0; turn < nodes.Length; turn++)
            await RunAsync(writer: nodes[turn], second: nodes[(turn + 1) % nodes.Length], last: nodes[(turn + 2) % nodes.Length]);
        await WriteAloneAsync(writer: nodes[0], others: nodes[1..]);
        return $"Under {_rounds} partitions, no read missed an acknowledged write, and every majority answered.";
    }

    /// <summary>The writer learns that it is alone, which must not shrink its quorum. It is then downed, so this round is last.</summary>
    private async Task WriteAloneAsync(int writer, int[] others)
    {
        cluster.BeginRound();
        var key = new CheckedKey(cluster, $"dinner-{++_rounds}");
        await key.WriteAsync('A', writer, "pizza");
        await key.ReadAsync('A', writer);
        cluster.Partition(writer, others);
        for (var write = 1; write <= LoneWrites; write++)
        {
            await key.WriteAsync('A', writer, $"sushi-{write}");
            await key.ReadAsync('B', others[0]);
        }
    }

    private async Task RunAsync(int writer, int second, int last)
    {
        // The last replica misses the write. It must not answer alone, and the other two must not wait for it.
        await RoundAsync(async key =>
        {
            cluster.Partition(last, writer, second);
            await key.WriteAsync('A', writer, "sushi");
            await key.ReadAsync('B', second);
            await key.ReadAsync('B', last);
        });

        // Only the writer's replica has the write, so it must not be acknowledged.
        await RoundAsync(async key =>
        {
            cluster.Partition(writer, second, last);
            await key.WriteAsync('A', writer, "sushi");
            await key.ReadAsync('B', second);
        });

        // A majority has one old and one new reply. The old one comes first, and then last.
        await RoundAsync(async key =>
        {
            cluster.Partition(writer, last);
            await key.WriteAsync('A', writer, "sushi");
            await key.ReadAsync('B', last);
        });
        await RoundAsync(async key =>
        {
            cluster.Partition(writer, last);
            await key.WriteAsync('A', writer, "sushi");
            cluster.Partition(writer, second);
            await key.ReadAsync('B', second);
        });

        async Task RoundAsync(Func<CheckedKey, Task> steps)
        {
            cluster.BeginRound();
            var key = new CheckedKey(cluster, $"dinner-{++_rounds}");
            await key.WriteAsync('A', writer, "pizza");
            await Task.Delay(TimeSpan.FromMilliseconds(100));
            await key.ReadAsync('A', writer);
            await steps(key);
            cluster.Heal();
            await Task.Delay(Calm);
            await key.ReadAsync('B', last);
        }
    }
}
