using System.Globalization;
using ActorDist.Harness.Cloud;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Traffic;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.Launcher;

/// <summary>
/// Draws a sequence of commands, buttons, cloud faults and guide steps for one folder. Any step may be rejected. Afterwards one repair
/// must restore service. ACTORDIST_DEMO_SEEDS selects the seeds, as in 7 or 1-20, and ACTORDIST_DEMO_STEPS their length.
/// </summary>
[FullTier]
public sealed class LiveDemoSpec : IAsyncDisposable
{
    private const int MaxOrders = 3;

    private readonly Presenter _user = new();
    private readonly HashSet<string> _acknowledgedOrders = new(StringComparer.Ordinal) { Order(1) };

    public static TheoryData<int> Seeds
    {
        get
        {
            var bounds = Numbers("ACTORDIST_DEMO_SEEDS", "1");
            return [.. Enumerable.Range(bounds[0], bounds[^1] - bounds[0] + 1)];
        }
    }

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private ClusterHome Home => _user.Home;

    public ValueTask DisposeAsync() => _user.DisposeAsync();

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task After_any_sequence_a_repair_restores_service_and_down_leaves_no_process(int seed)
    {
        var random = new Random(seed);
        var steps = Enumerable.Range(0, Numbers("ACTORDIST_DEMO_STEPS", "8")[0]).SelectMany(_ => Draw(random)).ToList();
        await _user.TypeAsync(Presenter.Up(seed % 2 == 1 ? "3 --real-servers" : "3"));
        await _user.TypeAsync(Order(1));
        foreach (var step in steps)
        {
            await TakeAsync(step);
            AssertNoViolation();
        }

        await RepairAsync();
        await CheckServiceAsync();

        Assert.NotEmpty(_user.Processes());
        await _user.TypeAsync("cluster.sh down");
        await Eventually.HoldsAsync(() => _user.Processes().Count == 0, patience: TimeSpan.FromSeconds(5));
    }

    /// <summary>The draw ignores the cluster's state, so a seed always gives the same steps.</summary>
    private static string[] Draw(Random random)
    {
        var node = Pick("n1", "n2", "n3");
        var cloud = Pick("", " --real-servers");
        return Pick<string[]>(
            [$"cluster.sh {Pick("kill", "kill", "stop", "start")} {node} --no-wait"],
            [$"cluster.sh {Pick("pause", "resume", "logs")} {node}"],
            [$"cluster.sh {Pick("kill", "stop", "pause", "start")} cloud"],
            [$"cluster.sh {Pick("status", "up", "start n4 --no-wait", "down")}"],
            [Presenter.Up(Pick($"3 --fresh{cloud}", "3 --fresh --set actordist.typo=1"))],
            ["cluster.sh down", Presenter.Up($"{Pick(1, 2, 3, 3)}{cloud}")],
            [$"press nodes/{node}/{Pick("kill", "pause")}"],
            [$"press nodes/{node}/kill", $"press nodes/{node}/start?wait=false"],
            [$"press {Pick($"partition?nodes={node}", $"partition?nodes={node}", "heal", "repair")}"],
            ["press traffic?rate=2"],
            [$"pbm cloud fault -k {Pick([.. CloudFault.Kinds.Keys])} --times 2 --delay 1s --limit 1", Order(Pick(2, MaxOrders))],
            [Order(Pick(1, 2, MaxOrders))],
            [$"signal {Pick(Signal.Kill, Signal.Stop)}"]);

        T Pick<T>(params T[] choices) => choices[random.Next(choices.Length)];
    }

    /// <summary>However often and in whatever order the three orders are sent, they add three servers.</summary>
    private static string Order(int number) => $"pbm autoscale submit -i order-{number} -g web -c 1";

    private static int[] Numbers(string variable, string otherwise)
    {
        var text = Environment.GetEnvironmentVariable(variable) ?? otherwise;
        return Array.ConvertAll(text.Split('-'), each => int.Parse(each, CultureInfo.InvariantCulture));
    }

    private Task TakeAsync(string step) => step.Split(' ') switch
    {
        ["press", _] when Home.Dashboard!.State == NodeState.Ended => Task.CompletedTask,
        ["press", var button] => _user.PressAsync(button),
        ["signal", var signal] => SignalServerAsync(Enum.Parse<Signal>(signal)),
        _ => TypeAsync(step),
    };

    private async Task TypeAsync(string command)
    {
        if ((await _user.TryAsync(command)).ExitCode != 0)
            return;
        if (command.Contains("--fresh", StringComparison.Ordinal))
            _acknowledgedOrders.Clear();
        if (command.StartsWith("pbm autoscale submit", StringComparison.Ordinal))
            _acknowledgedOrders.Add(command);
    }

    private async Task SignalServerAsync(Signal signal)
    {
        if (Home.Cloud is not { State: NodeState.Running } cloud)
            return;

        var pids = (await cloud.Client.AllServersAsync(Cancellation)).Select(server => server.Pid).ToList();
        foreach (var server in _user.Processes().Where(process => pids.Contains(process.Pid)).Take(1))
        {
            Presenter.Log($"{signal} to the server with pid {server.Pid}");
            server.Send(signal);
        }
    }

    private async Task RepairAsync()
    {
        if (Home.Dashboard!.State == NodeState.Running)
        {
            Assert.True(await _user.PressAsync("repair"));
            return;
        }

        var advice = (await _user.TryAsync("cluster.sh status")).LastLine;
        Assert.Matches("^To repair, run: .*cluster.sh up$", advice);
        await _user.TypeAsync("cluster.sh up");
    }

    private async Task CheckServiceAsync()
    {
        Assert.Empty(await ClusterControl.NotUpAsync(Home.Nodes, Cancellation));
        if (TrafficFiles.Read(Home) is { State: "running" })
            await _user.TypeAsync("cluster.sh traffic --stop");

        // Check before the retries below, which would make up for lost orders.
        var size = 0;
        await Eventually.HoldsAsync(
            async () => (size = (await _user.WebGroupAsync())?.State.DesiredCapacity ?? 0) >= _acknowledgedOrders.Count,
            () => $"web has the servers of {_acknowledgedOrders.Count} acknowledged orders, not {size}");

        // The shards of a replaced node may still be moving, so retry as a client would.
        foreach (var order in Enumerable.Range(1, MaxOrders).Select(Order))
            await Eventually.HoldsAsync(async () => (await _user.TryAsync(order)).ExitCode == 0, order);

        var web = (await _user.WebGroupAsync())!;
        Assert.Equal(MaxOrders, web.State.DesiredCapacity);
        await Eventually.HoldsAsync(HasItsServersAsync, patience: TimeSpan.FromMinutes(2));
        if (Home.Cloud!.Spec.Servers is not null)
            await _user.ServingAsync(MaxOrders);
        await _user.TypeAsync("cluster.sh traffic --rate 2 --seconds 3");

        async Task<bool> HasItsServersAsync()
        {
            var servers = await Home.Cloud!.Client.ServersAsync(web.Key, Cancellation);
            return servers.Count == MaxOrders && servers.All(server => server.Status is "ACTIVE");
        }
    }

    private void AssertNoViolation()
    {
        var audit = TrafficFiles.Read(Home)?.Audit;
        Assert.False(audit?.Verdict is "violated", audit?.Sentence);
    }
}
