using System.Globalization;
using ActorDist.Testbed.Processes;
using ActorDist.Testing.Release;
using Xunit;

namespace ActorDist.Coordination.Tests;

/// <summary>Three members of an application move from the last release's libraries to today's and back, one at a time.</summary>
[FullTier]
public sealed class EmbeddedUpgradeSpec : IDisposable
{
    private static readonly TimeSpan WritePause = TimeSpan.FromMilliseconds(40);

    private readonly TemporaryDirectory _home = new();
    private readonly int[] _ports = [FreePorts.Next(), FreePorts.Next(), FreePorts.Next()];
    private readonly List<ShopProcess> _members = [];
    private int _writes;

    public void Dispose()
    {
        _members.ForEach(member => member.Dispose());
        _home.Dispose();
    }

    [Fact]
    public async Task An_embedded_cluster_loses_nothing_in_an_upgrade_and_its_rollback()
    {
        using var build = new CancellationTokenSource(TimeSpan.FromMinutes(15));
        var released = (await Tool.RunAsync(build.Token, LastRelease.BuildScript, LastRelease.ToUpgradeFrom(), "--shop")).Trim();
        _members.AddRange(Enumerable.Range(0, _ports.Length).Select(index => Start(index, released)));
        await AllAreUpAsync();
        var held = ShopLock.Parse(await _members[0].AskAsync("lock deploy"));
        await WriteAsync(_members[0]);

        foreach (var program in (string[])[ShopProcess.Current, released])
        {
            var term = await TermAsync();
            for (var index = 0; index < _members.Count; index++)
                await RestartUnderLoadAsync(index, program);

            // Every member has stopped, so the singleton has moved.
            Assert.InRange(await TermAsync(), term + 1, long.MaxValue);
        }

        await held.AssertHeldUntilClosedAsync(_members[1]);
    }

    private ShopProcess Start(int index, string program) => new(program, $"n{index + 1}", _home[$"n{index + 1}"], _ports[index], _ports);

    private async Task AllAreUpAsync()
    {
        foreach (var member in _members)
            await Eventually.HoldsAsync(async () => await member.AskAsync("ready") is "3", "three members are Up");
    }

    private async Task<long> TermAsync() => long.Parse(await _members[0].AskAsync("term"), CultureInfo.InvariantCulture);

    private async Task RestartUnderLoadAsync(int index, string program)
    {
        var others = _members.Where(member => member != _members[index]).ToList();
        var firstWrite = _writes;
        var restart = RestartAsync(index, program);
        while (!restart.IsCompleted)
        {
            await WriteAsync(others[_writes % others.Count]);
            await Task.Delay(WritePause);
        }

        await restart;
        await AllAreUpAsync();
        foreach (var member in _members)
        {
            await WriteAsync(member);
            await AssertRetryIsReplayedAsync(member, 1);
            await AssertRetryIsReplayedAsync(member, firstWrite);
            Assert.Equal($"{-_writes}", await member.AskAsync("get checking"));
        }

        Assert.Equal("busy", await _members[index].AskAsync("lock deploy"));
    }

    private async Task RestartAsync(int index, string program)
    {
        var stopped = _members[index];
        await stopped.StopAsync();
        _members[index] = Start(index, program);
        stopped.Dispose();
        await _members[index].AskAsync("ready");
    }

    /// <summary>Each answer counts all writes so far, so it shows a lost or repeated one.</summary>
    private async Task WriteAsync(ShopProcess member)
    {
        _writes++;
        Assert.Equal($"{_writes}", await member.AskAsync($"increment visits visit-{_writes}"));
        Assert.Equal($"{_writes}", await member.AskAsync($"transfer rent-{_writes}"));
    }

    private static async Task AssertRetryIsReplayedAsync(ShopProcess member, int write)
    {
        Assert.Equal($"{write}", await member.AskAsync($"increment visits visit-{write}"));
        Assert.Equal($"{write}", await member.AskAsync($"transfer rent-{write}"));
    }
}
