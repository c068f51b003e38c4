using System.Globalization;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Nemeses.Disks;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Models.CasRegister;

namespace ActorDist.Course.Experiments.Stores;

/// <summary>Fills one node's disk completely while clients write through all nodes, then frees the space.</summary>
internal sealed class FilledDisk : IClusterExperiment
{
    private const string On = "n3";
    private const long Value = 1;
    private const int Least = 10;
    private static readonly TimeSpan Full = TimeSpan.FromSeconds(4);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(300);
    private static readonly TimeSpan Think = TimeSpan.FromMilliseconds(20);

    /// <inheritdoc/>
    public string Name => "full-disk";

    /// <inheritdoc/>
    public string Claim =>
        "A node with a full disk stops storing writes but keeps running, and recovers automatically when space is freed.";

    /// <inheritdoc/>
    public string Explanation =>
        "A node that cannot store a write does not acknowledge it, and the other replicas still form a majority. The node keeps "
        + "checking its disk, and stores writes again when there is space.";

    /// <inheritdoc/>
    public ClusterSpec Cluster => ClusterSpec.Of(3, "lab", freePorts: true, []);

    /// <inheritdoc/>
    public async Task<Finding> RunAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        if (DiskImage.Lack(Machine.Own) is { } lack)
            return Finding.Unknown($"a full disk cannot be simulated on this machine: {lack}");
        var (registers, disk) = (new ConsensusRegisters(cluster), new FullDisk(On));
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        List<string> written = [];
        var writing = WriteAsync(cluster, registers, written, end.Token);
        try
        {
            await cluster.Faults.BeginAsync(disk, cancellation);
            await Task.Delay(Full, cancellation);
            if (!await Polling.UntilAsync(async _ => await disk.KeepUpAsync(cluster.Faults, cancellation) is not null, Full, Interval, cancellation))
                return Finding.Violated($"{On} does not report that its disk is full", ("written", written.Count));
            await cluster.Faults.EndAsync(disk, cancellation);
        }
        catch (UnsafeNodeException e)
        {
            return Finding.Violated(e.Message, ("written", written.Count));
        }
        finally
        {
            await end.CancelAsync();
            await writing;
        }

        var lost = 0;
        foreach (var key in written)
        {
            await ExperimentCluster.UntilAsync(
                async _ =>
                {
                    var (outcome, found) = await registers.DoAsync(On, key, CasRegisterInput.Read());
                    lost += outcome == OperationOutcome.Ok && found.Value != Value ? 1 : 0;
                    return outcome == OperationOutcome.Ok;
                },
                $"{key} is read",
                cancellation);
        }

        (string, long)[] counts = [("written", written.Count), ("lost", lost)];
        return lost > 0 ? Finding.Violated($"{lost} of {written.Count} acknowledged writes were lost", counts)
            : written.Count < Least ? Finding.Unknown("too few writes were acknowledged", counts)
            : Finding.Held(counts);
    }

    private static async Task WriteAsync(ExperimentCluster cluster, ConsensusRegisters registers, List<string> written, CancellationToken stop)
    {
        for (var i = 0; !stop.IsCancellationRequested; i++)
        {
            var key = string.Create(CultureInfo.InvariantCulture, $"full-{i}");
            if ((await registers.DoAsync(cluster.Nodes[i % cluster.Nodes.Count].Name, key, CasRegisterInput.Write(Value))).Outcome == OperationOutcome.Ok)
                written.Add(key);
            await Task.Delay(Think, CancellationToken.None);
        }
    }
}
