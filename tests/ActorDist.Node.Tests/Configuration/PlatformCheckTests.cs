using System.Runtime.InteropServices;
using ActorDist.Node.Hosting;
using Xunit;

namespace ActorDist.Node.Tests.Configuration;

public sealed class PlatformCheckTests
{
    [Theory]
    [InlineData(true, Architecture.Arm64, null, "Windows on Arm")]
    [InlineData(false, Architecture.Arm, "2.36", "no library for Arm")]
    [InlineData(false, Architecture.X64, "2.4", "this system has 2.4")]
    [InlineData(false, Architecture.Arm64, "2.34", "^$")]
    [InlineData(true, Architecture.X64, null, "^$")]
    public void An_unsupported_platform_is_named(bool isWindows, Architecture architecture, string? glibc, string expected) =>
        Assert.Matches(expected, PlatformCheck.Obstacle(isWindows, architecture, glibc is null ? null : new Version(glibc)) ?? "");
}
