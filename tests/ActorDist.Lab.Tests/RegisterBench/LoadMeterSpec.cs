using System.Diagnostics;
using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Loads;
using Xunit;

namespace ActorDist.Lab.Tests.RegisterBench;

public sealed class LoadMeterSpec
{
    private static readonly long Second = Stopwatch.Frequency;

    [Fact]
    public void It_counts_the_completions_inside_the_window_and_in_total()
    {
        var meter = new LoadMeter(10 * Second, 20 * Second);
        meter.Record(8 * Second, 9 * Second, EndpointReply.Done);
        meter.Record(9 * Second, 11 * Second, EndpointReply.Done);
        meter.Record(12 * Second, 13 * Second, EndpointReply.Done);
        meter.Record(19 * Second, 25 * Second, EndpointReply.Done);

        Assert.Equal((2, 4), (meter.InWindow, meter.Done));
    }

    [Fact]
    public void Latency_includes_an_operation_that_finished_after_the_measurement_window()
    {
        var meter = new LoadMeter(10 * Second, 20 * Second);
        meter.Record(11 * Second, 12 * Second, EndpointReply.Done);
        meter.Record(19 * Second, 27 * Second, EndpointReply.Done);

        Assert.InRange(meter.LatencyMilliseconds(100), 8000, 8010);
        Assert.InRange(meter.LatencyMilliseconds(50), 1000, 1001);
    }

    [Fact]
    public void Errors_count_even_during_the_warm_up_and_never_as_done()
    {
        var meter = new LoadMeter(10 * Second, 20 * Second);
        meter.Record(1 * Second, 2 * Second, EndpointReply.Failed("busy"));
        meter.Record(11 * Second, 12 * Second, EndpointReply.Unknown("gone"));

        Assert.Equal((0, 0, 1, 1), (meter.InWindow, meter.Done, meter.Failed, meter.Unknown));
        Assert.Equal("busy", meter.FirstError);
        Assert.Equal(0, meter.LatencyMilliseconds(99));
    }

    [Fact]
    public void The_measurements_of_several_clients_add_up()
    {
        var (one, other) = (new LoadMeter(0, Second), new LoadMeter(0, Second));
        one.Record(0, Second / 1000, EndpointReply.Done);
        other.Record(0, Second / 2, EndpointReply.Done);
        other.Record(0, Second / 2, EndpointReply.Unknown("gone"));
        one.Add(other);

        Assert.Equal((2, 2, 1, "gone"), (one.InWindow, one.Done, one.Unknown, one.FirstError));
        Assert.InRange(one.LatencyMilliseconds(99), 499, 501);
    }

    [Theory]
    [InlineData(10, 10, 0, null)]
    [InlineData(12, 10, 2, null)]
    [InlineData(9, 10, 2, "lost")]
    [InlineData(13, 10, 2, "twice")]
    public void Should_find_increments_that_were_lost_or_done_twice(long value, long acknowledged, long unknown, string? fault)
    {
        var found = HotCounter.Fault(value, acknowledged, unknown);

        Assert.Equal(fault is null, found is null);
        Assert.Contains(fault ?? "", found ?? "", StringComparison.Ordinal);
    }
}
