using ActorDist.Simulation;
using Xunit;

namespace Ledger;

/// <summary>The same in xunit 2 and xunit.v3.</summary>
public sealed class XunitTests
{
    [Fact]
    public Task A_synced_ledger_loses_nothing() => SimulationRunner.RunAsync(() => LedgerScenario.RunAsync(syncs: true), new() { Seeds = 2 });

    [Fact]
    public async Task An_unsynced_ledger_is_caught()
    {
        var failure = await Assert.ThrowsAsync<SimulationFailedException>(
            () => SimulationRunner.RunAsync(() => LedgerScenario.RunAsync(syncs: false), new() { MinimizeSeconds = 0 }));
        Assert.Contains("entries are lost", failure.Message);
    }
}
