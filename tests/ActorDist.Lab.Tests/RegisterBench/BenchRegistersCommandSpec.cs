using ActorDist.Bench.Registers;
using Xunit;

namespace ActorDist.Lab.Tests.RegisterBench;

public sealed class BenchRegistersCommandSpec
{
    [Theory]
    [InlineData("--seconds 0", "--seconds must be 1 to 600; it is 0.")]
    [InlineData("--rounds 100", "--rounds must be 1 to 99; it is 100.")]
    [InlineData("--warm-up -1", "--warm-up must be 0 to 600; it is -1.")]
    [InlineData("--registers 4", "--registers must be 5 to 1000000; it is 4.")]
    [InlineData("--keys 0", "--keys must be 1 to 100000000; it is 0.")]
    [InlineData("--kill --rate 5", "--rate must be 10 to 10000; it is 5.")]
    [InlineData("--round-trip 0", "--round-trip must be 1 to 200; it is 0.")]
    [InlineData("--round-trip 2 --no-tls", "bypass the delay")]
    [InlineData("--system consul", "consul")]
    [InlineData("--profile fast", "fast")]
    [InlineData("--sconds 3", "--sconds")]
    public void Should_name_the_argument_that_is_wrong(string arguments, string error) =>
        Assert.Contains(
            BenchRegistersCommand.Create().Parse(arguments).Errors, found => found.Message.Contains(error, StringComparison.Ordinal));

    [Theory]
    [InlineData("")]
    [InlineData("--round-trip 20 --only put")]
    [InlineData("--seconds 3 --rounds 2 --system etcd --leader --json")]
    [InlineData("--kill --rate 1000 --keys 1000000 --set actordist.registers.channel=stream")]
    public void It_accepts_the_documented_arguments(string arguments) =>
        Assert.Empty(BenchRegistersCommand.Create().Parse(arguments).Errors);
}
