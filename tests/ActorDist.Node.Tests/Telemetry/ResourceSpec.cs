using ActorDist.Node.Telemetry;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using OpenTelemetry;
using OpenTelemetry.Metrics;
using Xunit;

namespace ActorDist.Node.Tests.Telemetry;

public sealed class ResourceSpec
{
    [Fact]
    public void The_service_name_comes_from_OTEL_SERVICE_NAME()
    {
        Assert.Equal(("actordist", "n1"), Names());
        Environment.SetEnvironmentVariable("OTEL_SERVICE_NAME", "shop");
        try
        {
            Assert.Equal(("shop", "n1"), Names());
        }
        finally
        {
            Environment.SetEnvironmentVariable("OTEL_SERVICE_NAME", null);
        }
    }

    private static (string? Service, string? Instance) Names()
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.AddNodeTelemetry("n1", "1.2.3");
        using var services = builder.Services.BuildServiceProvider();
        var attributes = services.GetRequiredService<MeterProvider>().GetResource().Attributes.ToDictionary(StringComparer.Ordinal);
        return (attributes["service.name"].ToString(), attributes["service.instance.id"].ToString());
    }
}
