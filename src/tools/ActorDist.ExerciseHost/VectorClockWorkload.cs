namespace ActorDist.ExerciseHost;

/// <summary>Lets clients write without having read each other's values. Short rounds come first, for a short counterexample.</summary>
internal sealed class VectorClockWorkload(ExerciseCluster cluster)
{
    private const int Rounds = 40;

    private static readonly string[] Values = ["pizza", "tacos", "sushi", "ramen", "curry", "pasta", "salad", "soup", "rice", "stew"];

    public async Task<string> RunAsync(Random random)
    {
        cluster.BeginRound();
        var key = new CheckedKey(cluster, "dinner");
        await key.WriteAsync('A', node: 1, "pizza");
        await key.ReadAsync('A', node: 1);
        cluster.Partition(1, 2);
        await key.WriteAsync('B', node: 2, "tacos");
        await key.WriteAsync('A', node: 1, "sushi");
        await HealAndReadAsync(key);

        for (var round = 0; round < Rounds; round++)
            await RandomRoundAsync($"dinner-{round}", writes: 2 + (round * (Values.Length - 1) / Rounds), random);
        return $"On {Rounds + 1} keys with concurrent writes, each read had every value that no client had replaced, and no other.";
    }

    /// <summary>One link is cut, so two replicas diverge while every node still reaches a majority.</summary>
    private async Task RandomRoundAsync(string name, int writes, Random random)
    {
        cluster.BeginRound();
        var key = new CheckedKey(cluster, name);
        var nodes = ExerciseCluster.Nodes;
        random.Shuffle(nodes);
        cluster.Partition(nodes[0], nodes[1]);
        foreach (var value in Values.Take(writes))
        {
            await key.WriteAsync(Client(), nodes[random.Next(nodes.Length)], value);
            await key.ReadAsync(Client(), nodes[random.Next(nodes.Length)]);
        }

        await HealAndReadAsync(key);

        char Client() => (char)('A' + random.Next(3));
    }

    private async Task HealAndReadAsync(CheckedKey key)
    {
        cluster.Heal();
        await Task.Delay(TimeSpan.FromMilliseconds(100));
        foreach (var node in ExerciseCluster.Nodes)
            await key.ReadAsync('C', node);
    }
}
