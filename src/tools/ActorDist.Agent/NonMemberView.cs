using System.Diagnostics;
using System.Reflection;
using ActorDist.Cluster.Faults.Table;
using ActorDist.Harness.Applications;
using ActorDist.Harness.Clients;
using Microsoft.Extensions.Hosting;

namespace ActorDist.Agent;

/// <summary>The answers of a process that is no cluster member, such as a web front end. It need not use Akka.NET.</summary>
internal sealed class NonMemberView(NodeFaults faults)
{
    /// <summary>A program without a host gives no sign that it has started, so it only has to survive this long.</summary>
    private static readonly TimeSpan StartTime = TimeSpan.FromSeconds(2);

    private readonly long _startedAt = Stopwatch.GetTimestamp();

    public static MembersView Members { get; } = new(SelfNode: "", [], []);

    /// <summary>Why it is not ready, or null.</summary>
    public string? Obstacle(IHostApplicationLifetime? host)
    {
        if (host is not null || UsesHost())
            return host is { ApplicationStarted.IsCancellationRequested: true } ? null : "The application's host is still starting.";
        return Stopwatch.GetElapsedTime(_startedAt) < StartTime ? "The program is still starting." : null;
    }

    public HealthView Health() =>
        AgentView.HealthOf(faults, "unknown", "Running outside the cluster. The doctor does not check it.", nodes: [], causes: []) with
        {
            State = AgentSettings.NonMemberState,
        };

    private static bool UsesHost() => Array.Exists(
        Assembly.GetEntryAssembly()?.GetReferencedAssemblies() ?? [],
        used => used.Name is "Microsoft.AspNetCore" or "Microsoft.Extensions.Hosting");
}
