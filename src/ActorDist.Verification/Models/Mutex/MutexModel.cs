using ActorDist.Verification.Histories;
using Operation = ActorDist.Verification.Histories.Operation<ActorDist.Verification.Models.Mutex.MutexInput, bool>;

namespace ActorDist.Verification.Models.Mutex;

/// <summary>
/// The mutex model of Knossos. Any process may release, because a client changes its process number after an unknown acquire. The reply is
/// true on success. A rejection is a failed operation and is ignored.
/// </summary>
internal sealed class MutexModel : ISequentialModel<bool, MutexInput, bool>
{
    /// <inheritdoc/>
    public bool Initial => false;

    /// <inheritdoc/>
    public bool Step(in bool state, in Operation operation, out bool next)
    {
        var fits = state == (operation.Input == MutexInput.Release);
        next = fits ? !state : state;
        return fits || operation.Outcome == OperationOutcome.Unknown;
    }

    /// <inheritdoc/>
    public bool IsObservation(in Operation operation) => false;

    /// <inheritdoc/>
    public string DescribeState(in bool state) => state ? "be held" : "be free";

    /// <inheritdoc/>
    public string DescribeOperation(in Operation operation) =>
        (operation.Input == MutexInput.Acquire ? "acquire" : "release")
        + (operation.Outcome == OperationOutcome.Ok ? " succeeded" : " without a reply");
}
