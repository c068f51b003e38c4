using ActorDist.Cluster.Storage;
using ActorDist.Core.Consensus.OldCopies;

namespace ActorDist.Cluster.Registers.OldCopies;

/// <summary>
/// Carries a disk's admission from one actor system of a process to the next. A node in a minority could not get a new one, and would serve
/// nothing.
/// </summary>
internal sealed class AdmissionMemory
{
    private (DiskAdmission Admission, INodeStorage Storage)? _previous;

    public void HandOverTo(DiskAdmission admission, INodeStorage storage)
    {
        if (_previous is { } previous)
            admission.Follow(previous.Admission, previous.Storage.Synced, storage.Synced);
        _previous = (admission, storage);
    }
}
