using ActorDist.Harness.Clients;
using ActorDist.Harness.Links;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Nemeses.Disks;
using ActorDist.Harness.Runs;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Models.VersionedRegister;
using Xunit;

namespace ActorDist.SystemTests.Nemeses;

/// <summary>Disk faults on a single node, whose disk is the only copy: a full disk, a power loss, a torn record, and damage.</summary>
[FullTier]
public sealed class DiskFaultSpec() : ClusterTest(RealCluster.Of(1))
{
    private const string Name = "n1";
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Lasts = TimeSpan.FromSeconds(1);
    private readonly RunRecorder _run = new(new DemoTimeline(silent: true));
    private readonly List<string> _acknowledged = [];

    private FaultyCluster Faulty => new(Home, new FaultSwitchLinks(() => Home.Nodes), _run);

    private NodeClient Client => Home.Node(Name).Client.Within(Patience);

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        await WriteAsync(20);
    }

    [Fact]
    public async Task Should_take_no_writes_on_a_full_disk_and_recover_when_space_is_freed()
    {
        if (KnownNemeses.Of("full-disk").Lacks(Machine.Own, Worlds.Processes) is { } lack)
            Assert.Skip(lack);

        var writing = Task.CompletedTask;
        await Faulty.MakeAsync(
            [new FullDisk(Name)],
            Lasts,
            () =>
            {
                writing = WriteAndReadAsync();
                return () => writing.IsCompleted;

                // Write small values until one is rejected. The earlier ones must stay readable.
                async Task WriteAndReadAsync()
                {
                    await WriteUntilRefusedAsync();
                    await HasEverythingAsync();
                }
            },
            Cancellation);
        await writing;

        var evidence = Assert.Single(_run.Faults).Evidence;
        Assert.Collection(
            evidence,
            seen => Assert.Contains("No space left on device", seen, StringComparison.Ordinal),
            seen => Assert.Contains("is full: ", seen, StringComparison.Ordinal),
            seen => Assert.Contains("recovered after disk space was freed", seen, StringComparison.Ordinal));
        Assert.DoesNotContain(Home.Node(Name).LogTail(int.MaxValue), line => line.Contains("Unhandled exception", StringComparison.Ordinal));
        await HasEverythingAsync();
    }

    [Fact]
    public async Task Should_have_lost_nothing_when_its_power_fails_while_it_writes()
    {
        if (KnownNemeses.Of("power-loss").Lacks(Machine.Own, Worlds.Processes) is { } lack)
            Assert.Skip(lack);

        var writing = Task.CompletedTask;
        await Faulty.MakeAsync(
            [new PowerLoss(Name)],
            Lasts,
            () =>
            {
                writing = WriteUntilRefusedAsync();
                return () => _acknowledged.Count > 40;
            },
            Cancellation);
        await writing;

        Assert.Equal($"the unsynced data of {Name} is gone", Assert.Single(Assert.Single(_run.Faults).Evidence));
        await HasEverythingAsync();
    }

    [Fact]
    public async Task Should_start_and_have_lost_nothing_when_its_log_ends_in_half_a_record()
    {
        await Faulty.MakeAsync([new TornLog(Name)], Lasts, () => () => true, Cancellation);
        Assert.Contains(Assert.Single(_run.Faults).Evidence, seen => seen.Contains(".journal after ", StringComparison.Ordinal));
        await HasEverythingAsync();
    }

    [Fact]
    public async Task Should_refuse_to_start_when_what_it_acknowledged_is_damaged()
    {
        await Faulty.BeginAsync(new DamagedLog(Name), Cancellation);
        Assert.Contains("does not match its checksum", Assert.Single(Assert.Single(_run.Faults).Evidence), StringComparison.Ordinal);
    }

    private async Task WriteAsync(int count)
    {
        for (var i = 0; i < count; i++)
        {
            var name = $"disk-{_acknowledged.Count}-{Guid.NewGuid():n}";
            if ((await Client.RegisterAsync(name, RegisterCommand.Put(name), Cancellation)).Outcome == OperationOutcome.Ok)
                _acknowledged.Add(name);
        }
    }

    private async Task WriteUntilRefusedAsync()
    {
        for (var written = -1; written != _acknowledged.Count;)
        {
            written = _acknowledged.Count;
            await WriteAsync(1);
        }
    }

    private async Task HasEverythingAsync()
    {
        Assert.True(_acknowledged.Count >= 20);
        foreach (var name in _acknowledged)
        {
            var (outcome, reply) = await Client.RegisterAsync(name, RegisterCommand.Get(), Cancellation);
            Assert.Equal((OperationOutcome.Ok, name), (outcome, reply.Value));
        }
    }
}
