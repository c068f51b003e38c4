using System.Globalization;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.Disks;

/// <summary>An operator copies the data directory of n1, as a snapshot of its machine would, and later starts that copy.</summary>
[FullTier]
public sealed class OldCopySpec() : ClusterTest(RealCluster.Of(3, Downing.OnCrash))
{
    private const string Finding = "n1 has voted from an old copy";

    private NodeProcess Copied => Home.Node("n1");

    private NodeProcess Witness => Home.Node("n2");

    private NodeProcess Third => Home.Node("n3");

    [Fact]
    public async Task A_refusal_lasts_without_its_witnesses_until_the_operator_accepts_the_loss()
    {
        await CopyAndWriteAsync();
        await Copied.KillAsync(Cancellation);
        Copied.PutCopyBack();
        Start(Copied);
        await IsRefusedAsync(Copied, "is an older copy");
        Assert.DoesNotContain(Finding, await DoctorAsync(Witness), StringComparison.Ordinal);

        await Cluster.Control.KillAllAsync();
        Start(Copied);
        await IsRefusedAsync(Copied, "is an older copy");

        // The witness misses the start that accepts the loss, so it still has its evidence at the next one.
        Copied.Start(Home.Spec with { Settings = [.. Home.Spec.Settings, "actordist.storage.accept-loss=on"] }, Home.Spec.Seeds());
        Start(Third);
        await WriteAsync(Copied);
        await Cluster.Control.KillAllAsync();
        Start(Copied);
        Start(Witness);
        await WriteAsync(Copied);
    }

    [Fact]
    public async Task A_late_witness_stops_the_copy_and_the_doctor_reports_it_until_the_replica_is_replaced()
    {
        await Third.KillAsync(Cancellation);
        await CopyAndWriteAsync();
        await Cluster.Control.KillAllAsync();
        Copied.PutCopyBack();
        Start(Copied);
        Start(Third);

        // The copy's position overtakes the one that the witness knows.
        for (var i = 0; i < 30; i++)
            await WriteAsync(Third);
        Start(Witness);

        await IsRefusedAsync(Copied, "is an older copy");
        await Eventually.HoldsAsync(async () => (await DoctorAsync(Third)).Contains(Finding, StringComparison.Ordinal));
        await Cluster.MembersBecomeAsync([Witness, Third], [Witness, Third], Cancellation);
        Copied.WipeDisk();
        await Cluster.RestoreAsync(Cancellation);
        await Cluster.TakeInAsync(Copied, Cancellation);
        await Eventually.HoldsAsync(async () => !(await DoctorAsync(Third)).Contains(Finding, StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_copy_that_starts_beside_the_running_original_exits()
    {
        await Copied.PauseAsync(Cancellation);
        var twin = CopyToAnotherAddress();
        await Copied.ResumeAsync(Cancellation);
        try
        {
            Start(twin);

            // If the original has written meanwhile, the copy is also old.
            await IsRefusedAsync(twin, "n1 is already running at|is an older copy");
            await Third.PauseAsync(Cancellation);
            await WriteAsync(Copied);
        }
        finally
        {
            await twin.EndAsync(TimeSpan.Zero, CancellationToken.None);
        }
    }

    [Fact]
    public async Task A_paused_original_exits_if_its_copy_has_taken_over()
    {
        await Copied.PauseAsync(Cancellation);
        var twin = CopyToAnotherAddress();
        try
        {
            Start(twin);
            await WriteAsync(twin);
            await Copied.ResumeAsync(Cancellation);
            await IsRefusedAsync(Copied, "is an older copy");
        }
        finally
        {
            await twin.EndAsync(TimeSpan.Zero, CancellationToken.None);
        }
    }

    private static async Task IsRefusedAsync(NodeProcess node, string reason)
    {
        await Eventually.HoldsAsync(() => node.State == NodeState.Ended);
        Assert.Matches(reason, string.Concat(node.LogTail(3)));
        Assert.Equal(2, node.ExitCode);
    }

    private static Task WriteAsync(NodeProcess node) => Eventually.HoldsAsync(
        async () =>
        {
            var register = new Uri(node.Spec.Http, "v1/registers/color");
            return (await NodeHttp.SendAsync(HttpMethod.Put, register, NodeHttp.Json("red"), RealCluster.Deadline, Cancellation)).IsDone;
        },
        $"a write through {node.Name} succeeds");

    private static async Task<string> DoctorAsync(NodeProcess node)
    {
        using var http = new HttpClient();
        return await http.GetStringAsync(new Uri(node.Spec.Http, "v1/doctor"), Cancellation);
    }

    private static IEnumerable<string[]> Rows(NodeProcess node, string file) =>
        Directory.GetFiles(node.DataFolder, file).SelectMany(File.ReadAllLines).Select(line => line.Split(' '));

    private void Start(NodeProcess node) => node.Start(Home.Spec, Home.Spec.Seeds());

    private NodeProcess CopyToAnotherAddress()
    {
        var folder = Directory.CreateDirectory(Path.Combine(Home.Folder, "twin"));
        var twin = new NodeProcess(folder.FullName, NodeSpec.WithFreePorts(1));
        Copied.CopyDisk();
        Directory.Move(Copied.DataFolder + ".copy", twin.DataFolder);
        return twin;
    }

    /// <summary>Returns once the witness has saved a position that the copy lacks.</summary>
    private async Task CopyAndWriteAsync()
    {
        await Copied.PauseAsync(Cancellation);
        Copied.CopyDisk();
        await Copied.ResumeAsync(Cancellation);
        for (var i = 0; i < 10; i++)
            await WriteAsync(Copied);

        var syncedFile = await File.ReadAllBytesAsync(Path.Combine(Copied.DataFolder, "storage.synced"), Cancellation);
        var synced = BitConverter.ToUInt64(syncedFile, 8);
        var disk = Rows(Copied, "identity").Single(row => row is ["disk", ..])[^1];
        await Eventually.HoldsAsync(() => Rows(Witness, "disks").Any(
            row => string.Equals(row[0], disk, StringComparison.Ordinal) && ulong.Parse(row[^1], CultureInfo.InvariantCulture) >= synced));
    }
}
