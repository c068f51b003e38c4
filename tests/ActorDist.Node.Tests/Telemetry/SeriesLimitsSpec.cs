using System.Diagnostics.Metrics;
using ActorDist.Node.Telemetry;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using OpenTelemetry.Metrics;
using Xunit;

namespace ActorDist.Node.Tests.Telemetry;

public sealed class SeriesLimitsSpec
{
    [Fact]
    public void A_counter_of_the_node_preallocates_far_less_than_one_of_an_added_capability()
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.AddNodeTelemetry("n1", "1.2.3");
        using var services = builder.Services.BuildServiceProvider();
        _ = services.GetRequiredService<MeterProvider>();

        var added = BytesOfCounterIn("ActorDist.AddedCapability");
        var own = BytesOfCounterIn("ActorDist.Cluster");

        Assert.InRange(own, 1, added / 4);
    }

    private static long BytesOfCounterIn(string meterName)
    {
        using var meter = new Meter(meterName);
        var before = GC.GetAllocatedBytesForCurrentThread();
        meter.CreateCounter<long>("actordist.example");
        return GC.GetAllocatedBytesForCurrentThread() - before;
    }
}
