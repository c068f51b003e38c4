using ActorDist.Simulation;
using NUnit.Framework;

namespace Ledger;

public sealed class NUnitTests
{
    [Test]
    public Task A_synced_ledger_loses_nothing() => SimulationRunner.RunAsync(() => LedgerScenario.RunAsync(syncs: true), new() { Seeds = 2 });

    [Test]
    public Task An_unsynced_ledger_is_caught() => Assert.ThatAsync(
        () => SimulationRunner.RunAsync(() => LedgerScenario.RunAsync(syncs: false), new() { MinimizeSeconds = 0 }),
        Throws.TypeOf<SimulationFailedException>().With.Message.Contains("entries are lost"));
}
