using ActorDist.Harness.Clients;
using ActorDist.Harness.Requests;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;

namespace ActorDist.Course.Tour.Steps;

/// <summary>The story of the dashboard's four buttons: remove two, kill the owner, retry, and retry with a new ID.</summary>
internal sealed class RemoveTwoStep(StepCluster cluster)
{
    private const int Servers = 6, Change = -2;
    private const string FirstId = "remove-1", SecondId = "remove-2";
    private const string Chart = "Servers in the simulated cloud", Bar = "group web";

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    private readonly Auditor _auditor = new();
    private readonly HashSet<ScalingRequest> _sent = [];
    private readonly string _group = $"talk/web-{cluster.Lab.Seed}";
    private string? _killed;

    private Timeline Timeline => cluster.Timeline;

    public async Task<Finding> RunAsync()
    {
        Timeline.Caption($"A customer has {Servers} servers and says \"remove two\". Whatever fails, we must not remove four.");
        Timeline.Bar(Chart, Bar, 0);
        await SendAsync(cluster.First, "add-1", Servers);
        await CountServersAsync();

        await cluster.SpeakerAsync("Remove two");
        var first = await RemoveAsync(FirstId);
        Timeline.Caption($"{first.Owner} owns the ID {FirstId} and executes it: {first.Left} servers are left. Suppose its reply is lost.");

        await cluster.SpeakerAsync("Kill its owner");
        await KillAsync(first.Owner);

        await cluster.SpeakerAsync("Retry");
        var retry = await RemoveAsync(FirstId);
        Timeline.Caption($"The client retries with the same ID. {retry.Owner} finds its record on disk: {retry.Left} servers are left.");

        await cluster.SpeakerAsync("Retry with a new ID");
        var careless = await RemoveAsync(SecondId);
        Timeline.Caption($"With a new ID, nothing says that this is a retry. It executes, and {careless.Left} servers are left.");

        // The recording ends with the dead node in the picture. The audit and the next step need it back.
        Timeline.Add(new Mark(Timeline.Now, MarkKind.End, ""));
        await cluster.Lab.StartAsync(first.Owner, cluster.Stop);
        await cluster.UntilHealthyAsync();
        var isAsClaimed = first.Left == Servers + Change && retry.Left == first.Left && careless.Left == retry.Left + Change;
        var observation = $"Of {Servers} servers, \"remove two\" left {first.Left}. After {first.Owner} was killed, a retry left "
            + $"{retry.Left}, and a retry with a new ID left {careless.Left}.";
        return Finding.Of(isAsClaimed, observation).Given(await _auditor.FinishAsync(cluster.Lab.Nodes, cluster.Lab.Cloud, cluster.Stop));
    }

    private static bool IsSame(string node, string? other) => string.Equals(node, other, StringComparison.Ordinal);

    /// <summary>Each run of the step needs IDs that the cluster has not seen.</summary>
    private string Unique(string id) => $"{cluster.Key}-{id}";

    private string NodeBesides(string? node) => cluster.Nodes.First(each => !IsSame(each, node) && !IsSame(each, _killed));

    private async Task<string> OwnerAsync(string id)
    {
        string? owner = null;
        await cluster.UntilAsync($"a running node owns {id}", async () =>
        {
            owner = await cluster.Lab.Node(NodeBesides(node: null)).Client.OwnerAsync(Unique(id), Timeout, cluster.Stop);
            return owner is not null && !IsSame(owner, _killed);
        });
        return owner!;
    }

    private async Task KillAsync(string owner)
    {
        await cluster.Lab.KillAsync(owner, cluster.Stop);
        _killed = owner;
        Timeline.Holds(owner, "");
        Timeline.Caption($"{owner} is killed, and forgets everything that it had in memory.");
        var successor = await OwnerAsync(FirstId);
        ShowOwner(successor, FirstId);
        Timeline.Caption($"Its shards move to the survivors, so {successor} now owns {FirstId}. The client still has no answer.");
    }

    /// <summary>Sends the request through a node that must forward it, and draws its way.</summary>
    private async Task<Removal> RemoveAsync(string id)
    {
        var via = NodeBesides(await OwnerAsync(id));
        var trace = await SendAsync(via, id, Change);
        var left = await CountServersAsync();
        var owns = trace.Trace.Rows.LastOrDefault(row => row.StartsWith("owns "))
            ?? throw new ClusterException($"The trace of {id} has no owner.");
        var action = owns.Text.EndsWith("knows the answer", StringComparison.Ordinal) ? "already done" : "executes";
        var replies = trace.Trace.Rows.Where(row => row.To is SequenceRow.Client);
        ShowOwner(owns.From, id);
        Timeline.Sequence("The main steps of each request's trace", [
            .. trace.Rows($"remove two, ID {id}").Where(row => row.From is SequenceRow.Client),
            .. trace.Trace.Rows.Where(row => row.StartsWith("submit ") && !row.IsWithin(SequenceRow.Client, via))
                .Select(row => row with { Text = "to the owner" }),
            owns with { Text = $"{action}: {left} servers" },
            .. replies.Select(row => _killed is null ? row with { Received = null, Problem = "treated as lost" } : row),
        ]);
        return new Removal(owns.From, left);
    }

    private void ShowOwner(string owner, string id)
    {
        foreach (var node in cluster.Nodes)
            Timeline.Holds(node, IsSame(node, owner) ? $"owns {id}" : "");
    }

    private async Task<TracedOperation> SendAsync(string node, string id, int change)
    {
        var request = new ScalingRequest(Unique(id), _group, change);
        TracedOperation trace = null!;
        if (_sent.Add(request))
            await _auditor.SendAsync(request, SubmitAsync, () => cluster.Lab.Node(node).Client, cluster.Stop);
        else
            await SubmitAsync();
        return trace;

        async Task<OperationOutcome> SubmitAsync()
        {
            trace = await cluster.TraceAsync(node, $"autoscale submit -i {request.RequestId} -g {_group} -c {change}");
            return OperationOutcome.Ok;
        }
    }

    /// <summary>Waits until the cloud's ledger has as many servers as the group wants, and returns their number.</summary>
    private async Task<int> CountServersAsync()
    {
        var servers = 0;
        if (await cluster.Lab.Node(NodeBesides(node: null)).Client.GroupAsync(_group, cluster.Stop) is not { } group)
            return servers;
        await cluster.UntilAsync($"{_group} has {group.State.DesiredCapacity} servers", async () =>
        {
            var ledger = await cluster.Lab.Cloud.Client.LedgerAsync(group.Key, cluster.Stop);
            servers = ledger.Count(entry => entry.Action is "created") - ledger.Count(entry => entry.Action is "deleted");
            Timeline.Bar(Chart, Bar, servers);
            return servers == group.State.DesiredCapacity;
        });
        return servers;
    }

    private sealed record Removal(string Owner, int Left);
}
