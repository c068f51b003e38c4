using System.Globalization;
using Xunit;

namespace ActorDist.SystemTests.Tooling;

/// <summary>Only slowness takes a test out of the gate.</summary>
public sealed class GateSpec
{
    private const double SlowSeconds = 30;

    [Fact]
    public void Every_scheduled_class_is_recorded_as_slow()
    {
        var slow = Lines("tests/full-tier-times.tsv").Select(line => line.Split('\t'))
            .Where(row => double.Parse(row[1], CultureInfo.InvariantCulture) >= SlowSeconds)
            .Select(row => row[0]);

        Assert.Empty(Lines("tests/scheduled.txt").Except(slow, StringComparer.Ordinal));
    }

    [Theory]
    [InlineData(typeof(Simulation.RegressionPlanSpec))]
    [InlineData(typeof(Simulation.ReplaySpec))]
    [InlineData(typeof(ReleasedBehaviourSpec))]
    [InlineData(typeof(Disks.OlderStoredDataSpec))]
    [InlineData(typeof(Disks.StoredBackupSpec))]
    [InlineData(typeof(Disks.StoredClusterSpec))]
    public void The_guards_of_old_bugs_and_of_the_releases_gate_every_commit_however_slow(Type guard) =>
        Assert.DoesNotContain(guard.FullName, Lines("tests/scheduled.txt"), StringComparer.Ordinal);

    private static IEnumerable<string> Lines(string file) =>
        File.ReadLines(Path.Combine(Script.Root, file)).Where(line => !line.StartsWith('#'));
}
