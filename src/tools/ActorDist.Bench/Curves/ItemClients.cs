using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Loads;
using ActorDist.Bench.Registers.Nodes;

namespace ActorDist.Bench.Curves;

/// <summary>Creates and accesses the benchmark's items with 64 clients, spread over all nodes.</summary>
internal sealed class ItemClients(IReadOnlyList<ISystemMember> members) : IDisposable
{
    private readonly NodeConnection[] _nodes = [.. members.Select(member => new NodeConnection(member.Address))];

    /// <summary>Creates the items from index <paramref name="first"/> onward.</summary>
    public Task MakeAsync(Population population, int first, CancellationToken cancellation) =>
        KeyLoader.LoadAsync(first, population.Items - first, _ => item => population.Make(_nodes[item % _nodes.Length], item, cancellation), cancellation);

    public async Task<Measurement> MeasureAsync(Population population, TimeSpan warmUp, TimeSpan window, CancellationToken cancellation)
    {
        var work = MeteredClients.OneAfterAnother((number, _, bound) => population.Use(_nodes[number % _nodes.Length], Random.Shared.Next(population.Items), bound));
        return Measurement.Of(await new MeteredClients(members, BenchWorkload.MostClients).RunAsync(warmUp, window, work, cancellation), window);
    }

    public void Dispose()
    {
        foreach (var node in _nodes)
            node.Dispose();
    }
}
