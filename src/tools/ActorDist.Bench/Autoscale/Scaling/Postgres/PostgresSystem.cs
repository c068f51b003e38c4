using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Nodes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Autoscale.Scaling.Postgres;

/// <summary>The usual Akka.NET design: three nodes with Cluster.Sharding, and one PostgreSQL server as their journal.</summary>
internal sealed class PostgresSystem : IMeasuredSystem
{
    private readonly string _folder = Directory.CreateTempSubdirectory("actordist-bench-peer-").FullName;
    private readonly PostgresServer _database;

    /// <param name="programs">The folder with PostgreSQL's programs.</param>
    public PostgresSystem(string programs)
    {
        _database = new PostgresServer(programs, Path.Combine(_folder, "postgres"));
        var names = Enumerable.Range(1, NodeSystem.Size).Select(number => $"peer{number}");
        Nodes = [.. names.Select(name => new PeerNode(Path.Combine(_folder, name), name))];
    }

    public string Name => SystemNames.Postgres;

    public IReadOnlyList<PeerNode> Nodes { get; }

    public IReadOnlyList<IMeasuredProcess> Processes => [.. Nodes, _database];

    public async Task StartAsync(IProgress<string> progress, CancellationToken cancellation)
    {
        progress.Report("starting PostgreSQL");
        await _database.StartAsync(cancellation);
        foreach (var node in Nodes)
            node.Start(_database, seedPort: Nodes[0].RemotePort);

        foreach (var node in Nodes)
        {
            progress.Report($"waiting for the first read through {node.Name}");
            await node.WaitForGroupAsync(cancellation);
        }
    }

    public async Task PauseAsync(CancellationToken cancellation)
    {
        await Task.WhenAll(Nodes.Select(node => node.PauseAsync(cancellation)));
        _database.SendToAll(Signal.Stop);
    }

    public Task ResumeAsync(CancellationToken cancellation)
    {
        _database.SendToAll(Signal.Continue);
        return Task.WhenAll(Nodes.Select(node => node.ResumeAsync(cancellation)));
    }

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(Nodes.Select(node => node.EndAsync(TimeSpan.Zero, CancellationToken.None)));
        await _database.DisposeAsync();
        Directory.Delete(_folder, recursive: true);
    }
}
