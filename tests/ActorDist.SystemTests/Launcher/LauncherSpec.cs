using ActorDist.Harness.Processes;
using Xunit;

namespace ActorDist.SystemTests.Launcher;

[FullTier]
public sealed class LauncherSpec : IAsyncDisposable
{
    private const string Typo = "--set actordist.no-such-setting=1";

    private readonly Presenter _user = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _user.DisposeAsync();

    [Fact]
    public async Task A_rejected_command_changes_nothing_and_a_fresh_start_forgets_everything()
    {
        await _user.TypeAsync(Presenter.Up("1"));
        await _user.TypeAsync("pbm autoscale submit -i order-1 -g web -c 2");
        await AssertRejectedAsync(Presenter.Up($"1 --fresh {Typo}"));
        await AssertRejectedAsync(Presenter.Up("1 --fresh --build-time soon"));
        await AssertRejectedAsync("cluster.sh start n2 --clock-skew late");
        await AssertRejectedAsync("cluster.sh start n2 n1");
        await _user.TypeAsync("cluster.sh down");
        await AssertRejectedAsync(Presenter.Up($"1 {Typo}"));

        Assert.Contains("reusing the data", await _user.TypeAsync("cluster.sh up"), StringComparison.Ordinal);
        Assert.NotNull(await _user.WebGroupAsync());

        await _user.TypeAsync("cluster.sh up --fresh");
        Assert.Null(await _user.WebGroupAsync());
        Assert.Equal(0, (await _user.Home.Cloud!.Client.TotalsAsync(Cancellation)).Created);
    }

    [Fact]
    public async Task Buttons_work_during_a_start_and_deleting_the_folder_ends_every_process()
    {
        await _user.TypeAsync(Presenter.Up("1"));
        var adding = _user.PressAsync("nodes");
        await Eventually.HoldsAsync(() => _user.Home.Alive.Count == 2);

        Assert.True(await _user.PressAsync("nodes/n2/kill"));
        await adding;
        Assert.Equal(NodeState.Ended, _user.Home.Node("n2").State);

        Assert.True(await _user.PressAsync("nodes/n1/pause"));
        Assert.Equal(3, _user.Processes().Count);
        Directory.Delete(_user.Home.Folder, recursive: true);
        await _user.TypeAsync("cluster.sh down");

        await Eventually.HoldsAsync(() => _user.Processes().Count == 0);
        Assert.False(Directory.Exists(_user.Home.Folder));
    }

    [Fact]
    public async Task Simulated_servers_become_real_processes_except_those_of_generated_load()
    {
        await _user.TypeAsync(Presenter.Up("1"));
        await _user.TypeAsync("pbm autoscale submit -i order-1 -g web -c 3");
        await _user.TypeAsync("cluster.sh traffic --seconds 1 --rate 1");
        await _user.TypeAsync("cluster.sh down");
        await _user.TypeAsync(Presenter.Up("1 --real-servers --max-servers 5"));
        var servers = await _user.ServingAsync(3);
        var cloud = _user.Home.Cloud!.Client;

        // The load asks for 60 servers.
        await _user.TypeAsync("pbm autoscale load -n 20");
        await Eventually.HoldsAsync(async () => (await cloud.AllServersAsync(Cancellation)).Count(each => each.Status is "ACTIVE") == 63);
        await _user.TypeAsync("pbm autoscale submit -i order-2 -g web -c 2");
        Assert.Empty(servers.Except(await _user.ServingAsync(5)));

        // No real server is free now.
        await _user.TypeAsync("cluster.sh traffic --seconds 2 --rate 20");
        await Eventually.HoldsAsync(async () => (await cloud.TotalsAsync(Cancellation)).Servers == 65);
        await _user.TypeAsync("pbm autoscale submit -i order-3 -g web -c -2");
        await Eventually.HoldsAsync(() => servers.Count(server => server.IsAlive) == 1);
    }

    private async Task AssertRejectedAsync(string line)
    {
        var options = await File.ReadAllTextAsync(_user.Home.SpecFile, Cancellation);
        var processes = _user.Processes();

        Assert.NotEqual(0, (await _user.TryAsync(line)).ExitCode);

        Assert.Equal(options, await File.ReadAllTextAsync(_user.Home.SpecFile, Cancellation));
        Assert.Equal(processes, _user.Processes());
    }
}
