using ActorDist.Autoscale.Cloud;

namespace ActorDist.Autoscale.Convergence.Converging;

/// <summary>Remembers the servers and errors that a converger last wrote to the group's register, so that it writes only changes.</summary>
internal sealed class RecordedReport
{
    private string? _summary = "";

    /// <summary>Notes a report that is being written.</summary>
    public void Note(IReadOnlyList<CloudServer> servers, IReadOnlyList<string> errors) => _summary = Summarize(servers, errors);

    /// <summary>Notes that a write may have failed. Every report then counts as a change.</summary>
    public void Forget() => _summary = null;

    /// <summary>Whether a report differs from the last one, ignoring order.</summary>
    public bool Differs(IReadOnlyList<CloudServer> servers, IReadOnlyList<string> errors) =>
        !string.Equals(_summary, Summarize(servers, errors), StringComparison.Ordinal);

    private static string Summarize(IReadOnlyList<CloudServer> servers, IReadOnlyList<string> errors) =>
        string.Join(' ', errors.Concat(servers.Select(Summarize)).Order(StringComparer.Ordinal));

    private static string Summarize(CloudServer server)
    {
        var unservedMark = server.Unserved.Any() ? "-" : "";
        return $"{server.Id}:{(int)server.Status}{unservedMark}";
    }
}
