using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Storage;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.OldCopies;
using Akka.Event;

namespace ActorDist.Cluster.Registers.OldCopies;

/// <summary>Loads this node's <see cref="DiskAdmission"/>, and applies its decisions to the stores and the data directory.</summary>
internal sealed class DiskGuard
{
    private readonly NodeDisk _disk;
    private readonly ReplicaEngine _engine;
    private readonly EngineOptions _options;
    private readonly RefusalFile _refusal;
    private volatile Member[] _forked = [];
    private bool _hasStopped;

    /// <exception cref="DataDirectoryException">An earlier start found that the directory is an old copy.</exception>
    public DiskGuard(NodeDisk disk, ReplicaEngine engine, EngineOptions options, AdmissionMemory? memory = null)
    {
        _disk = disk;
        _engine = engine;
        _options = options;
        _refusal = new RefusalFile(disk.Directory.Path);
        EvidenceFile = new DiskEvidenceFile(disk.Directory.Path);

        var history = disk.Directory.History ?? RecordRun();
        if (options.Settings.AcceptLoss)
            history = AcceptLoss(history);
        _refusal.ThrowIfPresent();
        Admission = new DiskAdmission(options.Self, history, EvidenceFile.Load(), options.Settings.AcceptLoss);
        memory?.HandOverTo(Admission, disk.Storage);
    }

    /// <summary>Only <see cref="OldCopyCheckActor"/> may use it.</summary>
    public DiskAdmission Admission { get; }

    public DiskEvidenceFile EvidenceFile { get; }

    public Member Self => _options.Node;

    public ulong Synced => _disk.Storage.Synced;

    /// <summary>Null until the disk belongs to a cluster.</summary>
    public Configuration? Replicas => _engine.Replica?.Configuration;

    /// <summary>The replicas that have voted from an old copy. Thread-safe.</summary>
    public IReadOnlyList<Member> Forked => _forked;

    public static string DescribeFork(Member replica) =>
        $"{replica.Name} has voted from an old copy of its disk. Writes that it acknowledged after the copy was made may be lost, in every "
        + "store. A retried request may have been applied twice, and a lock may have been granted twice.";

    public void StartVoting() => _ = _engine.CallAsync((engine, _) => engine.Replica!.Trust());

    /// <summary>The log keeps the finding after the replica has been replaced.</summary>
    public void PublishForks(Configuration replicas, ILoggingAdapter log)
    {
        Member[] forked = [.. replicas.Members.IntersectBy(Admission.Evidence.Forked, replica => replica.Id)];
        foreach (var replica in forked.Except(_forked))
            log.Error("{Finding}", DescribeFork(replica));
        _forked = forked;
    }

    /// <summary>Stops the node if it has been refused. Returns true the first time.</summary>
    public bool StopIfRefused(ILoggingAdapter log)
    {
        if (_hasStopped || !Admission.IsRefused)
            return false;
        _hasStopped = true;
        _ = _engine.CallAsync((engine, _) => engine.Replica?.Distrust());
        var refusal = Admission.Lacks is { } lacks ? RecordOldCopy(lacks, log) : SecondProcess();
        _options.OnFatal(refusal);

        // Leaving the cluster takes seconds. The other stores must not acknowledge writes meanwhile, because this disk will be wiped.
        if (Admission.WasAdmitted && _disk.Storage is NodeStorage storage)
            storage.Disable(refusal);
        return true;
    }

    private DataDirectoryException RecordOldCopy(string lacks, ILoggingAdapter log)
    {
        try
        {
            _refusal.Write(lacks);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            log.Error("Could not mark the data directory as an old copy. Do not start the node on it again: {Error}", e.Message);
        }

        return _refusal.Refusal(lacks);
    }

    private DataDirectoryException SecondProcess() => new(
        $"{Self.Name} is already running at {Admission.YieldsTo}, and the data directory {_disk.Directory.Path} is a copy of its disk. "
        + "To add a node, give it a new name and an empty directory. To move a node, stop it before you copy its directory.")
    {
        NeedsOperator = true,
    };

    /// <summary>A program that calls AddRegisters itself may not have called <see cref="DataDirectory.CountStart"/>.</summary>
    private DiskHistory RecordRun()
    {
        var runs = new DiskHistoryStore(_disk.Storage);
        var history = runs.WithNewRun(_options.Incarnation, previous: null);
        _disk.Storage.Commit(runs.BatchOf(history));
        return history;
    }

    private DiskHistory AcceptLoss(DiskHistory history)
    {
        // A count would not do, because the copy may be older than the previous accepted loss. The start time is higher than both.
        var accepted = history with { Generation = Math.Max(history.Generation + 1, _disk.Directory.Identity.Start) };
        _disk.Storage.Commit(new DiskHistoryStore(_disk.Storage).BatchOf(accepted));
        _refusal.Delete();
        return accepted;
    }
}
