using ActorDist.Harness.Clients;
using ActorDist.Harness.Links;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.LocalDashboard;

/// <summary>
/// The four buttons of "remove two servers". They send ordinary requests, and the page learns the outcome from the nodes' events. The
/// last three act on the latest single request, which may also have come from pbm or HTTP.
/// </summary>
internal sealed class StoryButtons(ClusterRecorder recorder, ClusterButtons buttons, CancellationToken shutdown)
{
    private const int Removed = 2, FullSize = 6;

    /// <summary>The delay of the owner's messages, which keeps it between the change and its answer for long enough to kill it.</summary>
    private const string Delay = "700ms";

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(40);

    /// <summary>Lets the user see the new servers before two of them go.</summary>
    private static readonly TimeSpan LookTime = TimeSpan.FromSeconds(1.5);

    /// <summary>Runs the button with this name.</summary>
    /// <exception cref="ClusterException">The cluster's state does not allow it, or is no longer what the user saw.</exception>
    public async Task PressAsync(string button, SeenStory seen)
    {
        Func<Task> action = button switch
        {
            "remove" => () => RemoveAsync(killsOwner: false),
            "remove-and-kill" => () => RemoveAsync(killsOwner: true),
            "kill" => () => KillOwnerAsync(seen),
            "retry" => () => SendAsync(RequestOf(Latest(seen))),
            "new-id" => () => RetryWithNewIdAsync(Latest(seen)),
            _ => throw new ClusterException($"There is no button '{button}'. Use remove, remove-and-kill, kill, retry or new-id."),
        };
        recorder.Presses.Begin(button, seen.Press);
        var error = "The button failed. The dashboard's log has the reason.";
        try
        {
            await action();
            error = null;
        }
        catch (HttpRequestException e)
        {
            error = $"A node could not do its part. If nodes are missing, press Repair. {e.Message}";
            throw new ClusterException(error, e);
        }
        catch (ClusterException e)
        {
            error = Installation.Current.Hint(e.Message);
            throw;
        }
        finally
        {
            recorder.Presses.End(DateTimeOffset.UtcNow, error);
        }
    }

    private static ScalingRequest RequestOf(RequestAttempt attempt) => new(attempt.Id, attempt.Group, attempt.Change);

    private static bool Differs(string? seen, string actual) => seen is not null && !seen.Equals(actual, StringComparison.Ordinal);

    private RequestAttempt Latest(SeenStory seen) => recorder.Requests.Attempts switch
    {
        [] => throw new ClusterException("There is no request yet. Press Remove two."),
        [.., { IsCutShort: true }] => throw new ClusterException("The last request's ID or group is too long for the page. Use pbm."),
        [.., var last] when Differs(seen.Request, last.Id) =>
            throw new ClusterException($"The latest request is now {last.Id}, so this press did nothing."),
        [.., var last] => last,
    };

    private async Task RemoveAsync(bool killsOwner)
    {
        if (killsOwner && !recorder.Frame.CanLoseANode(recorder.Replicas.Names))
        {
            throw new ClusterException(
                "A kill before the answer could leave no majority of the replicas. Press Repair, or clear that checkbox.");
        }

        var group = await OwnGroupAsync();
        var size = await SizeAsync(AnyNode(), group);
        if (size < FullSize)
        {
            await SendAsync(new ScalingRequest(await NewIdAsync("add-"), group, FullSize - size));

            // A cloud that is slow, full or unknown does not prevent the removal.
            await UntilAsync(() => IsFilled(recorder.Groups.Frames[^1], group));
            await Task.Delay(LookTime, shutdown);
        }

        var request = new ScalingRequest(await NewIdAsync("remove-"), group, -Removed);
        await (killsOwner ? InterruptAsync(request) : SendAsync(request));
    }

    /// <summary>The story knows its group by the request that first filled it, which the cluster keeps across restarts.</summary>
    private async Task<string> OwnGroupAsync()
    {
        var node = AnyNode().Client;
        var firstFills = (await node.EffectsAsync(shutdown, "add-")).Where(request => request.Change == FullSize);
        var own = firstFills.Select(request => request.GroupId).ToHashSet(StringComparer.Ordinal);
        return await GroupNames.ChooseAsync(node, recorder.FirstGroup, own, shutdown);
    }

    private static bool IsFilled(GroupFrame frame, string group)
    {
        if (!frame.Name.Equals(group, StringComparison.Ordinal))
            return false;
        return frame.Problem is not null || frame.Servers.Count(server => server.Status is "ACTIVE") >= FullSize;
    }

    /// <summary>Kills the owner that the page draws. A paused owner would not answer a lookup.</summary>
    private async Task KillOwnerAsync(SeenStory seen)
    {
        var id = Latest(seen).Id;
        var owner = recorder.OwnerOf(id) ?? throw new ClusterException($"The owner of {id} is not known yet, so nothing was killed.");
        if (Differs(seen.Owner, owner))
            throw new ClusterException($"{id} has moved to {owner}, so nothing was killed.");
        await KillAsync(owner);
    }

    /// <summary>Returns when the page can draw the kill. Until then, its caption would suggest another one.</summary>
    private async Task KillAsync(string node)
    {
        await buttons.ChangeNodeAsync(node, "kill", waits: true);
        await UntilAsync(() => recorder.Frame.States.GetValueOrDefault(node) is "dead");
    }

    private async Task RetryWithNewIdAsync(RequestAttempt original)
    {
        if (!original.Group.Equals(await OwnGroupAsync(), StringComparison.Ordinal))
            throw new ClusterException($"A new ID would change your group {original.Group} again, so nothing was sent. Press Remove two.");

        var id = await NewIdAsync(original.Change < 0 ? "remove-" : "add-");
        recorder.Originals[id] = recorder.Originals.GetValueOrDefault(original.Id, original.Id);
        await SendAsync(RequestOf(original) with { RequestId = id });
    }

    /// <summary>Prefers a node that has to forward the request, and another one than last time, as a load balancer might.</summary>
    private async Task SendAsync(ScalingRequest request)
    {
        var owner = recorder.OwnerOf(request.RequestId);
        var previous = recorder.Requests.Attempts is [.., var last] ? last.Via : null;
        var node = recorder.UpNodes.OrderBy(each => each.Name.Equals(owner, StringComparison.Ordinal))
            .ThenBy(each => each.Name.Equals(previous, StringComparison.Ordinal))
            .FirstOrDefault() ?? AnyNode();
        var sentAt = DateTimeOffset.UtcNow;
        var reply = await node.Client.SubmitAsync(request, Timeout, shutdown);
        if (reply.Outcome == SubmitOutcome.Refused)
            throw new ClusterException($"{request.RequestId}: {reply.Error}");
        if (reply.Outcome != SubmitOutcome.Executed)
            throw new ClusterException($"{request.RequestId} got no result. If nodes are missing, press Repair, and then Retry.");
        await UntilRecordedAsync(request, sentAt);
    }

    /// <summary>Kills the owner once the group has changed. It gets the request directly, because another node would bypass it.</summary>
    private async Task InterruptAsync(ScalingRequest request)
    {
        var owner = await OwnerAsync(request.RequestId);
        var others = recorder.UpNodes.Where(node => !node.Name.Equals(owner.Name, StringComparison.Ordinal)).ToList();
        var before = await SizeAsync(others[0], request.GroupId);

        // Only the sender applies a delay, so these rules end with the owner's process.
        var links = new NodeSwitch(owner);
        await links.BreakAsync([.. others.Select(node => new { From = owner.Name, To = node.Name, Delay })], shutdown);
        var sentAt = DateTimeOffset.UtcNow;
        try
        {
            var answer = owner.Client.SubmitAsync(request, Timeout, shutdown);
            var hasChanged = false;
            await Polling.UntilAsync(
                async _ =>
                {
                    var hasEnded = answer.IsCompleted;
                    hasChanged = await SizeAsync(others[0], request.GroupId) != before;
                    return hasChanged || hasEnded;
                },
                Timeout,
                Interval,
                shutdown);
            if (!hasChanged)
                throw new ClusterException($"{request.RequestId} has not changed its group, so nothing was killed.");
            await KillAsync(owner.Name);
            await answer;
        }
        finally
        {
            if (owner.State == NodeState.Running)
                await links.BreakAsync([.. others.Select(node => new { From = owner.Name, To = node.Name })], shutdown);
        }

        await UntilRecordedAsync(request, sentAt);
    }

    /// <summary>The next button must find this request, and not the one before it.</summary>
    private Task<bool> UntilRecordedAsync(ScalingRequest request, DateTimeOffset sentAt) => UntilAsync(() =>
        recorder.Requests.Attempts.Any(each => each.At >= sentAt && each.EndedAt is not null && RequestOf(each) == request));

    private Task<bool> UntilAsync(Func<bool> condition) =>
        Polling.UntilAsync(_ => Task.FromResult(condition()), Timeout, Interval, shutdown);

    private async Task<int> SizeAsync(NodeProcess node, string group) =>
        (await GroupNames.FindAsync(node.Client, group, shutdown))?.State.DesiredCapacity ?? 0;

    private async Task<NodeProcess> OwnerAsync(string id)
    {
        var owner = await AnyNode().Client.OwnerAsync(id, Timeout, shutdown);
        return recorder.Scene.Home.Node(owner ?? throw new ClusterException($"The owner of {id} does not answer, so nothing was killed."));
    }

    /// <summary>The cluster's data may be older than this process, so the cluster is asked which IDs it has executed.</summary>
    private async Task<string> NewIdAsync(string prefix)
    {
        var taken = (await AnyNode().Client.EffectsAsync(shutdown, prefix)).Select(request => request.RequestId)
            .Concat(recorder.Requests.Attempts.Select(attempt => attempt.Id)).ToHashSet(StringComparer.Ordinal);
        return Enumerable.Range(1, taken.Count + 1).Select(number => $"{prefix}{number}").First(id => !taken.Contains(id));
    }

    /// <summary>The node with the fewest faulty links, because a read through a slowed node may time out.</summary>
    private NodeProcess AnyNode() =>
        recorder.UpNodes.MinBy(node => recorder.Frame.Links.Keys.Count(link => link.StartsWith($"{node.Name}>", StringComparison.Ordinal)))
            ?? throw new ClusterException("No node is up. Press Repair.");
}

/// <summary>The latest press, request ID and owner that the page showed at a press. Null accepts any.</summary>
internal sealed record SeenStory(int? Press, string? Request, string? Owner);
