using System.Net;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Harness.Requests;

/// <summary>
/// Repeatedly grows and shrinks scaling groups. Each change goes to several nodes at once with one idempotency key and is retried until
/// acknowledged. The next change starts only after the group has converged.
/// </summary>
internal sealed class GroupFlow
{
    private const string Tenant = "demo";
    private const int Shrink = -2;
    private const int Copies = 3;
    private const int Most = 40;
    private static readonly int[] Changes = [3, 4, 5, Shrink];
    private static readonly TimeSpan AttemptTimeout = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    private readonly IReadOnlyList<NodeProcess> _nodes;
    private readonly IReadOnlyList<GroupHandle> _groups;
    private readonly int _seed;
    private readonly Action<int, ScalingStep>? _ended;
    private readonly TaskCompletionSource _enough = new();
    private int _turn;

    private GroupFlow(IReadOnlyList<NodeProcess> nodes, IReadOnlyList<GroupHandle> groups, int seed, Action<int, ScalingStep>? ended) =>
        (_nodes, _groups, _seed, _ended) = (nodes, groups, seed, ended);

    /// <summary>Creates the groups.</summary>
    /// <param name="nodes">The nodes to call. Scaling requests skip those that have exited.</param>
    /// <param name="groups">The number of groups.</param>
    /// <param name="seed">The same seed requests the same changes.</param>
    /// <param name="cancellation">Cancels the creation.</param>
    /// <param name="ended">Called after each step with the group's index.</param>
    /// <exception cref="HttpRequestException">A group could not be created.</exception>
    public static async Task<GroupFlow> CreateAsync(
        IReadOnlyList<NodeProcess> nodes, int groups, int seed, CancellationToken cancellation, Action<int, ScalingStep>? ended = null)
    {
        var created = await Task.WhenAll(Enumerable.Range(1, groups).Select(i => CreateAsync(nodes, i, seed, cancellation)));
        return new GroupFlow(nodes, created, seed, ended);
    }

    /// <summary>Tells each group to stop after its current change and one more.</summary>
    public void Finish() => _enough.TrySetResult();

    /// <summary>Sends changes until <see cref="Finish"/> is called. Returns each group's steps in order.</summary>
    public async Task<IReadOnlyList<(GroupHandle Group, IReadOnlyList<ScalingStep> Steps)>> RunAsync(CancellationToken cancellation) =>
        await Task.WhenAll(_groups.Select(async (group, i) => (group, await ScaleAsync(group, i, new Random(_seed + i), cancellation))));

    /// <summary>Creates a group. On 503 it retries with the same idempotency key, trying each node once.</summary>
    private static async Task<GroupHandle> CreateAsync(IReadOnlyList<NodeProcess> nodes, int number, int seed, CancellationToken cancellation)
    {
        for (var turn = number; ; turn++)
        {
            try
            {
                return await new GroupClient(nodes[turn % nodes.Count].Spec.Http, Tenant)
                    .CreateAsync($"group-{number}", Most, Changes, $"demo-{seed}-group-{number}", cancellation);
            }
            catch (HttpRequestException e) when (e.StatusCode == HttpStatusCode.ServiceUnavailable && turn < number + nodes.Count - 1)
            {
                await Task.Delay(Interval, cancellation);
            }
        }
    }

    private async Task<IReadOnlyList<ScalingStep>> ScaleAsync(
        GroupHandle group, int place, Random random, CancellationToken cancellation)
    {
        var steps = new List<ScalingStep>();
        var (servers, isLast) = (0, false);
        while (!isLast)
        {
            isLast = _enough.Task.IsCompleted;
            var grows = servers + Shrink < 0 || (servers + Changes.Max() <= Most && random.Next(2) == 0);
            var change = grows ? Changes[random.Next(Changes.Length - 1)] : Shrink;
            servers += change;
            var step = await AskAsync(group, new ScalingStep($"demo-{_seed}-{group.Name}-{steps.Count + 1}", change), cancellation);
            if (step is { IsAcknowledged: true, Refusal: null })
                step = step with { IsConverged = await HasAsync(group, servers, cancellation) };
            steps.Add(step);
            _ended?.Invoke(place, step);
            // After a step that did not converge, the group's size is unknown, so further steps cannot be checked.
            if (!step.IsConverged)
                break;
        }

        return steps;
    }

    private async Task<ScalingStep> AskAsync(GroupHandle group, ScalingStep step, CancellationToken cancellation)
    {
        SubmitReply[] replies = [];
        await UntilAsync(
            async token =>
            {
                replies = await Task.WhenAll(Enumerable.Range(0, Copies).Select(_ =>
                    NextNode().ExecuteAsync(group, step.Change, step.Key, AttemptTimeout, token)));
                return replies.Any(reply => reply.Outcome is SubmitOutcome.Executed or SubmitOutcome.Refused);
            },
            cancellation);
        return step with
        {
            IsAcknowledged = replies.Any(reply => reply.Outcome == SubmitOutcome.Executed),
            Refusal = replies.FirstOrDefault(reply => reply.Outcome == SubmitOutcome.Refused)?.Error,
        };
    }

    private Task<bool> HasAsync(GroupHandle group, int servers, CancellationToken cancellation) => UntilAsync(
        async token =>
        {
            try
            {
                var node = NextNode();
                var state = await node.StateAsync(group, token);
                // A server drops out of the capacity counts before it is deleted, so also wait for convergence.
                return state.DesiredCapacity == servers && state.ActiveCapacity == servers && await node.IsConvergedAsync(group, token);
            }
            catch (HttpRequestException)
            {
                // The node died or has no majority right now. The retry uses another node.
                return false;
            }
        },
        cancellation);

    /// <summary>
    /// Polls a condition. The timeout starts only when the flow is told to finish, because an earlier blackout could outlast it on a busy
    /// machine.
    /// </summary>
    private async Task<bool> UntilAsync(Func<CancellationToken, Task<bool>> condition, CancellationToken cancellation)
    {
        while (!_enough.Task.IsCompleted)
        {
            if (await condition(cancellation))
                return true;
            await Task.Delay(Interval, cancellation);
        }

        return await Polling.UntilAsync(condition, Patience, Interval, cancellation);
    }

    /// <summary>Picks the next node round-robin, preferring nodes that have not exited.</summary>
    private GroupClient NextNode()
    {
        IReadOnlyList<NodeProcess> alive = [.. _nodes.Where(node => node.State != NodeState.Ended)];
        var asked = alive.Count > 0 ? alive : _nodes;
        return new GroupClient(asked[(int)((uint)Interlocked.Increment(ref _turn) % asked.Count)].Spec.Http, Tenant);
    }
}
