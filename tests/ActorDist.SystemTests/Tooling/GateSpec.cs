using Xunit;

namespace ActorDist.SystemTests.Tooling;

public sealed class GateSpec
{
    [Theory]
    [InlineData(typeof(Simulation.RegressionPlanSpec))]
    [InlineData(typeof(ReleasedBehaviourSpec))]
    [InlineData(typeof(Disks.OlderStoredDataSpec))]
    [InlineData(typeof(Disks.StoredBackupSpec))]
    [InlineData(typeof(Disks.StoredClusterSpec))]
    [InlineData(typeof(Disks.StoredSettingsSpec))]
    public void The_guards_of_old_bugs_and_of_the_releases_gate_every_commit_however_slow(Type guard) =>
        Assert.Contains(guard.FullName, File.ReadLines(Path.Combine(Script.Root, "tests/gate.txt")), StringComparer.Ordinal);
}
