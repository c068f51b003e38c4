using ActorDist.Cluster.Storage.Journaling;
using ActorDist.Core.Consensus.OldCopies;
using Akka.Event;

namespace ActorDist.Cluster.Registers.OldCopies;

/// <summary>Saves the evidence on its own thread, so that a node with a slow disk still answers its starting peers.</summary>
internal sealed class DiskEvidenceSaver(DiskEvidence evidence, DiskEvidenceFile file, ILoggingAdapter log)
{
    private static readonly TimeSpan CloseTimeout = TimeSpan.FromSeconds(2);

    private readonly WorkerThread _thread = new("disk-evidence");
    private Task _saving = Task.CompletedTask;
    private long _savedVersion = evidence.Version;
    private bool _hasWarned;

    /// <summary>Starts a save if the evidence has changed and the previous save has ended.</summary>
    public void SaveIfIdle()
    {
        if (_saving.IsCompleted)
            StartSave();
    }

    public void SaveAndClose()
    {
        StartSave();
        _thread.Stop();
        if (!_saving.Wait(CloseTimeout))
            log.Warning("The write positions of the other nodes were not saved in time, because the disk is slow");
    }

    private void StartSave()
    {
        var version = evidence.Version;
        if (version == Volatile.Read(ref _savedVersion))
            return;
        var lines = DiskEvidenceFile.LinesOf(evidence);
        _saving = _thread.RunAsync(() => Save(lines, version));
    }

    private void Save(List<string> lines, long version)
    {
        try
        {
            file.Save(lines);
            Volatile.Write(ref _savedVersion, version);
            _hasWarned = false;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            if (!_hasWarned)
                log.Warning("Could not save the write positions of the other nodes, and will keep trying: {Error}", e.Message);
            _hasWarned = true;
        }
    }
}
