using Xunit;

namespace ClusterTests;

/// <summary>Runs the template's own test with the others.</summary>
[Collection("one cluster at a time")]
[FullTier]
public sealed partial class DurabilityTests
{
    [Fact]
    public Task The_template_also_passes_in_real_time() => Acknowledged_values_survive_a_partition_and_a_crash();
}
