using System.Diagnostics;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Demo;

/// <summary>Polls the survivors to time their detection of a killed node.</summary>
/// <param name="survivors">The nodes to ask.</param>
/// <param name="victim">The node that is gone.</param>
/// <param name="uid">The UID of the killed incarnation.</param>
/// <param name="clock">The run's clock.</param>
/// <param name="onFirst">Called the first time any survivor reports crash evidence, unreachability or downing.</param>
internal sealed class MembershipWatch(
    IReadOnlyList<NodeProcess> survivors, string victim, string uid, Stopwatch clock, Action<string, Sighting> onFirst)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(50);
    private readonly Lock _gate = new();

    /// <summary>The first report of the crash evidence that led to the downing.</summary>
    public Sighting? Evidence { get; private set; }

    /// <summary>The first report of the node as unreachable. Removal also counts, because a poll can miss the states before it.</summary>
    public Sighting? Unreachable { get; private set; }

    /// <summary>The first survivor that saw it downed, or removed.</summary>
    public Sighting? Downed { get; private set; }

    /// <summary>Polls until every survivor has removed the node, or until the timeout.</summary>
    public Task RunAsync(TimeSpan timeout, CancellationToken cancellation) =>
        Task.WhenAll(survivors.Select(survivor => Polling.UntilAsync(
            token => LookAsync(survivor, token), timeout, Interval, cancellation)));

    private async Task<bool> LookAsync(NodeProcess survivor, CancellationToken cancellation)
    {
        MembersView view;
        EvidenceView? evidence;
        try
        {
            // Read the evidence after the members, because polling stops once the node is removed.
            view = await survivor.Client.MembersAsync(cancellation);
            evidence = Evidence is null ? (await survivor.Client.PhiAsync(cancellation)).Of(victim, uid) : null;
        }
        catch (HttpRequestException)
        {
            return false;
        }

        var member = view.Member(victim);
        var sighting = new Sighting(survivor.Name, clock.Elapsed);
        lock (_gate)
        {
            if (Evidence is null && evidence is { IsDecided: true })
            {
                Evidence = sighting with { What = evidence.ToString() };
                onFirst("evidence", Evidence);
            }

            if (Unreachable is null && (member is null || view.Suspects(victim)))
            {
                Unreachable = sighting;

                // Do not announce this after crash evidence, because Akka then marks the node unreachable without its failure detector.
                if (Evidence is null)
                    onFirst("unreachable", sighting);
            }

            if (Downed is null && (member is null || member.IsDown))
            {
                Downed = sighting;
                onFirst("downed", sighting);
            }
        }

        return member is null;
    }
}

/// <summary>The first observation of a membership event.</summary>
/// <param name="By">The observing node.</param>
/// <param name="At">When, on the run's clock.</param>
/// <param name="What">Optional details.</param>
internal sealed record Sighting(string By, TimeSpan At, string What = "");
