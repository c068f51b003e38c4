using System.Globalization;
using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Links;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;

namespace ActorDist.Course.Tour.Steps;

/// <summary>The running cluster as one tour step uses it. Steps work with any cluster size from three nodes up.</summary>
internal sealed class StepCluster(ClusterHome home, Act act, int seed, CancellationToken stop)
{
    public static readonly TimeSpan SampleInterval = TimeSpan.FromMilliseconds(150);

    public ExperimentCluster Lab { get; } = new(home, new FaultSwitchLinks(() => home.Nodes), act.Recorder, seed);

    public Timeline Timeline => act.Recorder.Timeline;

    public CancellationToken Stop => stop;

    public string[] Nodes { get; } = [.. home.Nodes.Select(node => node.Name)];

    public string[] Minority => Nodes[^((Nodes.Length - 1) / 2)..];

    /// <summary>A replica in the majority.</summary>
    public string First => Nodes[0];

    /// <summary>A replica in the minority.</summary>
    public string Last => Nodes[^1];

    /// <summary>A key that no earlier step has used.</summary>
    public string Key => $"tour-{act.Experiment}-{seed}";

    /// <summary>Quorum store options that put a key on every replica.</summary>
    public QuorumSettings Everywhere => new() { N = Nodes.Length, Sloppy = false };

    public NodeClient Registers(string node, double timeoutSeconds = 10) => Lab.Client(node).Within(TimeSpan.FromSeconds(timeoutSeconds));

    /// <summary>Waits until the speaker presses the button with this label.</summary>
    public Task SpeakerAsync(string button) => act.WaitForSpeakerAsync(button, stop);

    public Task UntilAsync(string what, Func<Task<bool>> condition) => ExperimentCluster.UntilAsync(_ => condition(), what, stop);

    public Task UntilAsync(string what, Func<bool> condition) => UntilAsync(what, () => Task.FromResult(condition()));

    public async Task PartitionAsync(string caption)
    {
        string[] majority = [.. Nodes.Except(Minority, StringComparer.Ordinal)];
        await Lab.BreakAsync(new LinkFault.Partition(majority, Minority), $"Partition: {Names.Of(majority)} / {Names.Of(Minority)}", stop);
        Timeline.Caption(caption);
    }

    /// <summary>Keeps the link faults until the speaker presses Heal, then waits until the nodes have reconnected.</summary>
    public async Task HealAsync(string caption)
    {
        await SpeakerAsync("Heal");
        Lab.Run.Phase("healing");
        await Lab.HealAsync(stop);
        Timeline.Caption(caption);
        await UntilHealthyAsync();
    }

    /// <summary>Ends the recording while the fault is still in the picture, then heals the links.</summary>
    public async Task FreezeAsync(string caption)
    {
        Timeline.Caption(caption);
        Timeline.Add(new Mark(Timeline.Now, MarkKind.End, ""));
        Lab.Run.Phase("healing");
        await Lab.HealAsync(stop);
    }

    /// <summary>Runs a pbm command with <c>--trace</c>.</summary>
    /// <exception cref="ClusterException">It did not succeed.</exception>
    public async Task<TracedOperation> TraceAsync(string node, string command)
    {
        var traced = await TracedOperation.RunAsync(home.Node(node).Spec.Http, command, stop);
        return traced.Succeeded ? traced : throw new ClusterException($"'{command}' failed on {node}: {traced.Reply}");
    }

    public Task<TracedOperation> TracePutAsync(string node, string key, string value, string w) =>
        TraceAsync(node, $"quorum put -k {key} -v {value} -w {w} -n {Nodes.Length} --strict -t 8s");

    public Task UntilHealthyAsync() => ClusterControl.WaitUntilUpAsync(home.Nodes, new Progress<string>(), stop);

    /// <summary>Writes to the quorum store. Only a write that was certainly not done is sent again.</summary>
    public Task PutAsync(string node, string key, string value, string w, string? context = null) =>
        UntilAsync($"{node} accepts a write with w={w}", async () =>
        {
            var write = await Lab.Client(node).QuorumPutAsync(
                key, value, Everywhere with { W = CountOf(w), Timeout = TimeSpan.FromSeconds(8) }, context, stop);
            return write.IsDone || (write.IsRefused ? false : throw new ClusterException($"A write through {node} timed out: {write.Error}"));
        });

    /// <summary>Reads from the quorum store. Siblings and clock entries are sorted, so that people can compare them.</summary>
    public async Task<QuorumRead> GetAsync(string node, string key, string r = "1")
    {
        QuorumRead? read = null;
        await UntilAsync(
            $"{node} answers a read with r={r}",
            async () => (read = await Lab.Client(node).QuorumGetAsync(key, Everywhere with { R = CountOf(r) }, stop)).IsAnswered);
        var clock = read!.Clock?.Trim('{', '}').Split(", ").Order(StringComparer.Ordinal);
        return read with { Values = [.. read.Values.Order(StringComparer.Ordinal)], Clock = clock is null ? null : $"{{{string.Join(", ", clock)}}}" };
    }

    /// <summary>Whether a node gets answers from r replicas right now.</summary>
    public async Task<bool> ReachesAsync(string node, string r) =>
        (await Lab.Client(node).QuorumGetAsync(
            $"tour/{Key}", Everywhere with { R = CountOf(r), Timeout = TimeSpan.FromSeconds(1) }, stop)).IsAnswered;

    /// <summary>Reads a key through every replica with r=1, and draws the answers on the nodes.</summary>
    public Task<QuorumRead[]> ShowAsync(string key, bool withClocks = false) => Task.WhenAll(Nodes.Select(async node =>
    {
        var read = await GetAsync(node, key);
        Timeline.Holds(node, Text(read), withClocks ? read.Clock : null);
        return read;
    }));

    /// <summary>Draws a key until all replicas agree on it, and returns the common answer.</summary>
    public async Task<QuorumRead> ConvergedAsync(string key, bool withClocks = false)
    {
        QuorumRead[] reads = [];
        await UntilAsync(
            "the replicas converge", async () => (reads = await ShowAsync(key, withClocks)).DistinctBy(Text, StringComparer.Ordinal).Count() == 1);
        return reads[0];
    }

    public static string Text(QuorumRead read) => string.Join(" | ", read.Values);

    private static ReplicaCount CountOf(string replicas) => replicas switch
    {
        "all" => ReplicaCount.All,
        "quorum" => ReplicaCount.Majority,
        _ => int.Parse(replicas, CultureInfo.InvariantCulture),
    };
}
