using Xunit;

namespace ClusterTests;

/// <summary>Runs the template's own test with the others.</summary>
[Collection("one cluster at a time")]
[FullTier]
public sealed partial class DurabilityTests;
