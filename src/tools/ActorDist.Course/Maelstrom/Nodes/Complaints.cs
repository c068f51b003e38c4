namespace ActorDist.Course.Maelstrom.Nodes;

/// <summary>
/// Records node errors that are fatal in any workload, such as a crash or protocol violation. The first one ends the test. Thread-safe.
/// </summary>
internal sealed class Complaints : IDisposable
{
    private readonly CancellationTokenSource _raised = new();
    private Complaint? _first;

    /// <summary>The first error, if any.</summary>
    public Complaint? First => _first;

    /// <summary>Cancelled on the first error.</summary>
    public CancellationToken Raised => _raised.Token;

    /// <summary>Reports an error.</summary>
    /// <param name="property">The violated property.</param>
    /// <param name="sentence">Describes the error and how to fix it.</param>
    public void Raise(string property, string sentence)
    {
        if (Interlocked.CompareExchange(ref _first, new Complaint(property, sentence), comparand: null) is null)
            _raised.Cancel();
    }

    /// <inheritdoc/>
    public void Dispose() => _raised.Dispose();
}

/// <summary>A fatal node error: the violated property and a description.</summary>
internal sealed record Complaint(string Property, string Sentence);
