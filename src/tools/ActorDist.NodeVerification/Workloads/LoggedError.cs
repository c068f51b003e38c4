namespace ActorDist.NodeVerification.Workloads;

/// <summary>An error in a node's log, without its wording.</summary>
/// <param name="Source">The full name of the class that logged it, if known.</param>
/// <param name="Exception">The exception that it reports, if any.</param>
internal sealed record LoggedError(string? Source, Exception? Exception)
{
    /// <summary>The exception and its inner exceptions.</summary>
    public IEnumerable<Exception> Causes
    {
        get
        {
            for (var cause = Exception; cause is not null; cause = cause.InnerException)
                yield return cause;
        }
    }

    /// <summary>Takes the name of an exception type, because Akka's types are internal.</summary>
    public bool Has(string type) => Causes.Any(cause => type.Equals(cause.GetType().FullName, StringComparison.Ordinal));
}
