using ActorDist.Cluster.Events;
using ActorDist.Cluster.Tracing;
using ActorDist.Harness.Runs;
using Microsoft.Extensions.DependencyInjection;

namespace ActorDist.SimulationHost;

/// <summary>
/// Records a few of the workloads' messages for the report, at the start and after each fault begins. It reads the nodes' recorders directly,
/// so it sends nothing and sees both sides of a partition.
/// </summary>
internal static class MessageSampler
{
    private const int MaxDiagrams = 12, Exchanges = 4;
    private const string Id = "report";
    private static readonly TimeSpan Window = TimeSpan.FromSeconds(1);
    private static readonly string[] Subjects = ["*register/", "*quorum/", "*crdt/", "*request", "*autoscale-group/", "*lock/"];

    /// <summary>Runs until the simulation ends.</summary>
    public static async Task RunAsync(IReadOnlyList<SimulatedNode> nodes, RunRecorder run)
    {
        var names = nodes.ToDictionary(node => $"{node.Spec.Address}", node => node.Name, StringComparer.Ordinal);
        for (var (diagrams, drawnFaults) = (0, -1); ;)
        {
            var (began, faults) = (run.Timeline.Now, run.Faults.Count);
            var recorders = nodes.Where(node => faults > drawnFaults && diagrams < MaxDiagrams && node.Services is not null)
                .Select(node => (node.Name, node.Services!.GetRequiredService<NodeEventLog>().Traces)).ToList();
            recorders.ForEach(each => each.Traces.Open(Id, Subjects));
            await Task.Delay(Window, CancellationToken.None);
            var begun = recorders.SelectMany(each => each.Traces.Read(Id)!).Select(step => step.Message.Exchange).ToHashSet(StringComparer.Ordinal);

            // A second window lets those exchanges end, so that a message in flight is not drawn as lost.
            if (begun.Count > 0)
                await Task.Delay(Window, CancellationToken.None);
            var steps = recorders.ToDictionary(each => each.Name, each => TraceStep.WithNames(each.Name, each.Traces.Read(Id)!, names), StringComparer.Ordinal);
            recorders.ForEach(each => each.Traces.Close(Id));
            if (new TraceAssembler(steps).Sample(begun, Exchanges) is not [var first, ..] rows)
                continue;
            (diagrams, drawnFaults) = (diagrams + 1, faults);
            run.Timeline.Add(new Mark(began, MarkKind.Sequence, $"messages about {first.Key}")
            {
                Rows = [.. rows.Select(row => new SequenceRow(row.From, row.Text, row.Sent, row.To, row.Received, row.Problem))],
            });
        }
    }
}
