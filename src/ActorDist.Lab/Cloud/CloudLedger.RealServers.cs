using ActorDist.Lab.Cloud.Servers;
using Microsoft.AspNetCore.Http;

namespace ActorDist.Lab.Cloud;

/// <summary>Keeps real servers and load balancers in step with the ledger.</summary>
internal sealed partial class CloudLedger
{
    /// <summary>The real servers, or null if servers are simulated.</summary>
    public ServerFleet? Fleet { get; init; }

    /// <summary>Restores the processes and routes of an earlier run.</summary>
    public Task RebootAsync(CancellationToken cancellation)
    {
        Reroute();
        return Fleet?.RebootAsync(Existing(), cancellation) ?? Task.CompletedTask;
    }

    /// <summary>Starts and kills processes to match the committed servers.</summary>
    public Task MatchProcessesAsync() => Fleet?.MatchAsync(Existing()) ?? Task.CompletedTask;

    /// <summary>Logs the servers that have failed since the last call, so that an audit expects their replacements.</summary>
    public void RecordFailedProcesses()
    {
        foreach (var id in Fleet?.TakeFailures() ?? [])
        {
            if (Find(id) is { Fault: { } reason } server)
                RecordFault(server.Group, id, reason);
        }
    }

    /// <summary>Runs before the commit, so that no listing shows a draining node that still gets requests.</summary>
    private void Reroute() => Fleet?.Backends.Enable(NodesWhere("condition = $a", Enabled));

    private CloudReply? OverLimit() => Fleet is { Limit: var limit } && Existing().Count >= limit
        ? CloudReply.Error(
            StatusCodes.Status403Forbidden,
            "OverQuotaError",
            $"The cloud has reached its limit of {limit} real servers. Restart it with a higher --max-servers.")
        : null;

    /// <summary>Includes disowned servers, which keep running.</summary>
    private List<string> Existing() => Many("WHERE deleted IS NULL ORDER BY number").ConvertAll(server => server.Id);
}
