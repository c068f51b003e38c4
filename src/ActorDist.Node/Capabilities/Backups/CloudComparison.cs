using System.Text.RegularExpressions;
using ActorDist.Autoscale.Cloud;
using ActorDist.Autoscale.Convergence.Planning;
using ActorDist.Autoscale.Convergence.Running;
using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Requests;
using ActorDist.Cluster.Backups;
using ActorDist.Cluster.Backups.Parts;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Replication;
using Akka.Event;

namespace ActorDist.Node.Capabilities.Backups;

/// <summary>Compares groups with the cloud. If either does not answer, every method throws a <see cref="BackupException"/>.</summary>
internal sealed partial class CloudComparison(
    IConsensus consensus, RestoreNotes notes, ReplicaEngine engine, ConvergenceSettings settings, TimeProvider time, ICloud? cloud = null)
{
    private readonly GroupReads _reads = new(consensus);

    public bool HasCloud => cloud is not null;

    public static bool HaveSameTenant(string one, string other) =>
        string.Equals(one.Split('/')[0], other.Split('/')[0], StringComparison.Ordinal);

    public Task<List<string>> GroupsAsync() => AnswerAsync(_reads.ListAllAsync(ScalingGroupStateMachine.KindName));

    public Task<GroupState?> ReadAsync(string group) => AnswerAsync(_reads.ReadAsync(group));

    /// <summary>Returns null if the group has the servers that it requires. Servers whose removal was requested do not count.</summary>
    public async Task<CloudDifference?> CompareAsync(string group, CancellationToken cancellation)
    {
        if (cloud is null)
            return null;

        // The lost cluster may have fired the runs that are due. If they fired after the comparison, they would count twice.
        var records = new RegisterGroupRecords(consensus, new LedgerSettlement(consensus), time);
        var parts = new ConvergenceParts(records, cloud, settings, time);
        var schedules = await ScheduleRunner.CatchUpAsync(group, parts, NoLogger.Instance, cancellation);
        if (await ReadAsync(group) is not { Status: not GroupStatus.Deleting } state)
            return null;
        if (schedules is null)
            throw new BackupException($"The due schedule runs of {group} could not be fired. Try again.");
        var goal = RegisterGroupRecords.GoalOf(state);
        var servers = Existing(await ServerInventory.ReadAsync(cloud, group, goal.Servers, cancellation))
            .Where(server => server.IsUnreachable || ServerDestinies.Of(server, goal) is not ServerDestiny.Ignore)
            .Select(server => server.Id).Except(goal.Victims.Union(goal.Disowned), StringComparer.Ordinal).ToList();
        return servers.Count == Math.Max(goal.Desired, servers.Count(goal.Protected.Contains))
            ? null
            : new CloudDifference(group, state.Configuration.Name, goal.Desired, servers);
    }

    /// <summary>The servers whose group this cluster does not have, by group. Those of unrelated clusters are left out.</summary>
    public async Task<List<CloudDifference>> OrphansAsync(CancellationToken cancellation)
    {
        if (cloud is null)
            return [];
        var groups = Existing(await cloud.ListAllAsync(cancellation)).GroupBy(server => server.Group, StringComparer.Ordinal)
            .ExceptBy(await GroupsAsync(), group => group.Key, StringComparer.Ordinal).ToList();
        var unrelated = await UnrelatedAsync(OwnersOf(groups.SelectMany(group => group)));
        return
        [
            .. groups.Where(group => !unrelated.Overlaps(OwnersOf(group))).Select(group => new CloudDifference(
                group.Key,
                TokenSuffix().Replace(group.MaxBy(server => server.CreatedMs)!.Name, ""),
                Desired: null,
                [.. group.Select(server => server.Id)])
            {
                IsUnmarked = !OwnersOf(group).Any(),
            }),
        ];
    }

    private static IEnumerable<OwnerMark> OwnersOf(IEnumerable<CloudServer> servers) =>
        servers.Select(server => server.Owner).OfType<OwnerMark>().Distinct();

    /// <summary>
    /// Selects the marks that name neither this cluster nor one whose whole backup was restored here. The first owner counts too, because
    /// an earlier restore or recovery of the same cluster may have taken its groups.
    /// </summary>
    private async Task<HashSet<OwnerMark>> UnrelatedAsync(IEnumerable<OwnerMark> marks)
    {
        HashSet<OwnerMark> unrelated = [];
        foreach (var mark in marks.Where(mark => !mark.IsOf(engine.Cluster)))
        {
            if (!await notes.HasAsync(notes.Latest(mark.Cluster)) && !await notes.HasAsync(notes.Latest(mark.First)))
                unrelated.Add(mark);
        }

        return unrelated;
    }

    private static IEnumerable<CloudServer> Existing(CloudListing listing) => listing.Error is { } error
        ? throw new BackupException($"The groups stay on hold, because the cloud's servers cannot be listed: {error}")
        : listing.Servers.Where(server => ServerDestinies.Of(server.Status) is not ServerDestiny.Gone);

    private static async Task<T> AnswerAsync<T>(Task<T> read)
    {
        try
        {
            return await read;
        }
        catch (QuorumUnavailableException e)
        {
            throw new BackupException($"The scaling groups cannot be read: {e.Message}", e);
        }
    }

    [GeneratedRegex(@"-[0-9]+-[0-9]+-[0-9]+\z", RegexOptions.NonBacktracking)]
    private static partial Regex TokenSuffix();
}
