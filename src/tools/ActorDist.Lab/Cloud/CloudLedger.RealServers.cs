using ActorDist.Harness.Cloud;
using ActorDist.Lab.Cloud.Servers;
using Microsoft.AspNetCore.Http;

namespace ActorDist.Lab.Cloud;

/// <summary>Keeps real servers and load balancers in step with the ledger.</summary>
internal sealed partial class CloudLedger
{
    /// <summary>A server whose launch configuration has this metadata key gets no process. Generated load uses it.</summary>
    public const string LedgerOnlyKey = "actordist-ledger-only";

    /// <summary>The SQL condition for a server that gets a process, if servers are real.</summary>
    public const string WantsProcess = $"instr(launch, '\"{LedgerOnlyKey}\"') = 0";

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

    /// <summary>Lists the servers that get a process.</summary>
    public CloudReply RealServers()
    {
        var servers = Many($"WHERE {Living} AND {WantsProcess} ORDER BY number LIMIT $a", CloudLimits.Page).ConvertAll(WithNodes);
        return new CloudReply(StatusCodes.Status200OK, new ServerPage(servers, Next: null));
    }

    /// <summary>Runs before the commit, so that no listing shows a draining node that still gets requests.</summary>
    private void Reroute() => Fleet?.Backends.Enable(NodesWhere("condition = $a", Enabled));

    private CloudReply? OverLimit(NewServer order)
    {
        var isLedgerOnly = order.Launch.Contains($"\"{LedgerOnlyKey}\"", StringComparison.Ordinal);
        if (Fleet is null || isLedgerOnly || Existing().Count < Fleet.Limit)
            return null;
        return CloudReply.Error(
            StatusCodes.Status403Forbidden,
            "OverQuotaError",
            $"The cloud has reached its limit of {Fleet.Limit} real servers. Restart it with a higher --max-servers.");
    }

    /// <summary>Includes disowned servers, which keep running.</summary>
    private List<string> Existing() => Many($"WHERE deleted IS NULL AND {WantsProcess} ORDER BY number").ConvertAll(server => server.Id);
}
