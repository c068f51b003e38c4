using System.Diagnostics;
using System.Globalization;
using System.Text;
using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Loads;
using ActorDist.Bench.Registers.Nodes;
using ActorDist.Client;
using ActorDist.Harness.Clients;

namespace ActorDist.Bench.Crdts.Updates;

/// <summary>Closed-loop clients that update a few shared CRDTs, calling the nodes round-robin.</summary>
internal sealed class UpdateLoad(IReadOnlyList<ISystemMember> members) : IDisposable
{
    /// <summary>The number of concurrent clients.</summary>
    public const int Clients = 64;

    /// <summary>The number of CRDTs per type.</summary>
    public const int Objects = 16;

    /// <summary>Different elements that are added to and removed from each set.</summary>
    public const int Elements = 256;

    private readonly NodeConnection[] _nodes = [.. members.Select(member => new NodeConnection(member.Address))];

    /// <summary>Lets all clients update for a warm-up and a window.</summary>
    public async Task<Measurement> MeasureAsync(UpdateWorkload workload, TimeSpan warmUp, TimeSpan window, CancellationToken cancellation) => Measurement.Of(
        await new MeteredClients(members, Clients).RunAsync(
            warmUp, window, (number, meter, to, bound) => WorkAsync(number, workload, meter, to, bound.Token), cancellation),
        window);

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (var node in _nodes)
            node.Dispose();
    }

    private async Task<LoadMeter> WorkAsync(int number, UpdateWorkload workload, LoadMeter meter, long to, CancellationToken cancellation)
    {
        var path = string.Create(CultureInfo.InvariantCulture, $"v1/crdts/{workload.Type}/bench-{workload.Type}-{workload.Level}-{number % Objects}?w={workload.Level}");
        var began = Stopwatch.GetTimestamp();
        for (var turn = number; began < to && !cancellation.IsCancellationRequested; turn++)
        {
            var node = _nodes[turn % _nodes.Length];
            var reply = await node.ChangeAsync(Update(path, workload), seen: null, cancellation);
            var ended = Stopwatch.GetTimestamp();
            meter.Record(began, ended, reply);
            began = ended;
        }

        return meter;
    }

    private static Call Update(string path, UpdateWorkload workload)
    {
        var body = workload.IsCounter
            ? """{"act":"inc"}"""u8.ToArray()
            : Encoding.UTF8.GetBytes(string.Create(
                CultureInfo.InvariantCulture,
                $$"""{"act":"{{(Random.Shared.Next(2) == 0 ? "add" : "remove")}}","element":"element-{{Random.Shared.Next(Elements)}}"}"""));
        return new Call(HttpMethod.Post, path) { Body = body, Repetition = Repetition.Never }
            .WithHeader(NodeHttp.KeyHeader, NodeHttp.NoKey);
    }
}
