using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Registers.HandingOver;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Replicas;
using ActorDist.Core.Consensus;
using Akka.Actor;
using static ActorDist.Cluster.Registers.Reports.ReplicaProtocol;
using Member = ActorDist.Core.Consensus.Member;

namespace ActorDist.Cluster.Registers.Reports;

/// <summary>Implements inspection and changes of the replica set from this node.</summary>
internal sealed class ReplicaAdministration(
    ActorSystem system, ReplicaEngine engine, NodeDirectory directory, HandOverTracker board, IEnumerable<IReplicatedStore> stores)
    : IReplicas
{
    private static readonly TimeSpan WatchInterval = TimeSpan.FromMilliseconds(200);
    private readonly NodeSurvey _survey = new(system, ReplicaReporter.Name);
    private readonly ReplicaChangeCheck _check = new(system, directory);

    /// <inheritdoc/>
    public ReplicasView View => new(
        engine.Cluster ?? "",
        engine.Replica?.Configuration ?? Configuration.None,
        WithWait(engine.Replica?.ReconfigurationStatus ?? new ReconfigurationStatus(ReconfigurationPhase.Idle, [], [], null)),
        engine.WaitingFor);

    /// <inheritdoc/>
    public async Task<IReadOnlyList<ReplicaReport>> SurveyAsync()
    {
        var reports = await _survey.AskAsync<Report>(directory.Nodes, AskReport.Instance);
        return [.. reports.Select(report => report.Content).OrderBy(report => report.Node, StringComparer.Ordinal)];
    }

    /// <inheritdoc/>
    public async Task<IReadOnlyList<RegisterInspection>> InspectAsync(RegisterKey key)
    {
        var inspections = await _survey.AskAsync<Inspection>(Replicas(), new Inspect(key));
        return [.. inspections.Select(inspection => inspection.Content).OrderBy(inspection => inspection.Node, StringComparer.Ordinal)];
    }

    /// <summary>The free bytes that a majority of the replicas has above its reserve, or null if too few report them.</summary>
    public async Task<long?> SpareBytesAsync()
    {
        var minority = View.Configuration.Members.Length / 2;
        var reports = await _survey.AskAsync<Report>(Replicas(), AskReport.Instance);
        return reports.Select(report => report.SpareBytes).OrderDescending().ElementAtOrDefault(minority);
    }

    /// <summary>Requests stored keys from every replica, and returns once a majority has answered.</summary>
    /// <returns>The replies, which may be fewer than a majority after a timeout.</returns>
    public async Task<IReadOnlyList<Keys>> ListAsync(string kind, string after, int limit)
    {
        var configuration = View.Configuration;
        var question = new ListKeys(kind, after, Math.Min(limit, FramePieces.MessageLimit(system) / (RegisterKey.MaxBytes + 4)));
        List<Keys> answers = [];
        var votes = 0u;
        await foreach (var asked in Task.WhenEach(Replicas().Select(node => _survey.AskAsync<Keys>(node, question))))
        {
            if (await asked is not { } keys || configuration.IndexOf(keys.Replica) is not (>= 0 and var index))
                continue;
            answers.Add(keys);
            votes |= 1u << index;
            if (configuration.IsMajority(votes))
                break;
        }

        return answers;
    }

    /// <inheritdoc/>
    public async Task<ReplicasView> ChangeAsync(
        ReplicaChange change, IProgress<ReconfigurationStatus>? progress, CancellationToken cancellation)
    {
        if (engine.WaitingFor is { } reason)
            throw new ReplicaChangeException(reason);
        var configuration = engine.Replica!.Configuration;
        if (new ReachableNodes(Akka.Cluster.Cluster.Get(system), directory).WaitingForJoins(configuration) is { } joins)
            throw new ReplicaChangeException($"Nothing was changed: {joins}.");
        var target = Target(change, configuration);
        if (configuration is { IsJoint: true } joint && !Configuration.AreSame(target, joint.New) && !Configuration.AreSame(target, joint.Old))
        {
            throw new ReplicaChangeException(
                $"Another change is under way: {joint}. Repeat that change to complete it, or run replicas cancel.");
        }

        if (!configuration.IsJoint)
            await _check.RequireSafeAsync(engine.Cluster!, configuration.Members, target, change.Force ? [] : [.. stores], cancellation);

        var session = EngineOptions.NewSession();
        var hasBegun = await engine.CallAsync((on, now) =>
        {
            // Give up if the replica set has changed since the target was computed, because the target would undo that change.
            var current = on.Replica!.Configuration;
            if (!Configuration.AreSame(current.Old, configuration.Old) && !Configuration.AreSame(current.New, target))
                return false;
            if (change.Force)
                board.ForcedEpoch = current.IsJoint ? current.Epoch : current.Epoch + 1;
            on.Replica.Reconfigure(now, target, session, on.Outbox);
            return true;
        });
        if (!hasBegun)
            throw new ReplicaChangeException($"The replica set has just changed to {View.Configuration}. Check it and try again.");
        using var timer = new PeriodicTimer(WatchInterval);
        while (true)
        {
            var status = WithWait(await engine.CallAsync(static (on, _) => on.Replica!.ReconfigurationStatus));
            progress?.Report(status);
            switch (status.Phase)
            {
                case ReconfigurationPhase.Done:
                    return View with { PassedOver = board.PassedOver };
                case ReconfigurationPhase.Failed:
                    throw new ReplicaChangeException(status.Failure ?? "the change has failed");
            }

            await timer.WaitForNextTickAsync(cancellation);
        }
    }

    private ReconfigurationStatus WithWait(ReconfigurationStatus status) =>
        status.IsOver ? status
        : status.Phase == ReconfigurationPhase.HandingOver ? status with { WaitsFor = board.WaitsFor }
        : status with { WaitsFor = _check.BlockedBy(engine.Replica!.Configuration, status.Phase) };

    /// <summary>The set of replicas that a change leads to.</summary>
    private List<Member> Target(ReplicaChange change, Configuration configuration)
    {
        var old = configuration.Old.ToList();
        if (ReferenceEquals(change, ReplicaChange.Cancel))
            return configuration.IsJoint ? old : throw new ReplicaChangeException($"No change is under way; the replicas are {configuration}.");
        var known = string.Join(", ", old.Select(member => member.Name));
        var target = old.ToList();
        foreach (var name in change.Remove)
        {
            if (target.RemoveAll(member => string.Equals(member.Name, name, StringComparison.Ordinal)) == 0)
                throw new ReplicaChangeException($"'{name}' is not a replica; the replicas are {known}.");
        }

        foreach (var name in change.Add)
        {
            // A node that restarted with a new disk and address may still have its old directory entry too.
            var named = directory.Members.Where(node => string.Equals(node.Name, name, StringComparison.Ordinal)).ToList();
            if (named.Count == 0)
            {
                throw new ReplicaChangeException(
                    $"Node '{name}' is not up; nodes up are {string.Join(", ", directory.Members.Select(other => other.Name))}.");
            }

            if (named.Find(node => !old.Exists(member => member.Id == ReplicaNodes.IdOf(node))) is not { } added)
                throw new ReplicaChangeException($"'{name}' is already a replica with its current disk; the replicas are {known}.");
            if (target.Exists(member => string.Equals(member.Name, name, StringComparison.Ordinal)))
            {
                throw new ReplicaChangeException(
                    $"A replica named '{name}' already exists with another disk. Remove it in the same change (replicas replace -o "
                    + $"{name}).");
            }

            target.Add(new Member(ReplicaNodes.IdOf(added), name));
        }

        if (change.Add.Count + change.Remove.Count == 0)
            throw new ReplicaChangeException("The change names no node to add and none to remove.");
        if (target.Count is 0 or > Configuration.MaxMembers)
            throw new ReplicaChangeException($"The change would leave {target.Count} replicas; 1 to {Configuration.MaxMembers} are possible.");
        return target;
    }

    private IEnumerable<NodeDescription> Replicas()
    {
        var configuration = engine.Replica?.Configuration ?? Configuration.None;
        return ReplicaNodes.ByDisk(directory.Nodes).Where(node => configuration.IndexOf(node.Key) >= 0).Select(node => node.Value);
    }
}
