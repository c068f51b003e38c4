using System.Text;
using System.Text.Json.Nodes;
using ActorDist.Autoscale.Cloud;
using Xunit;

namespace ActorDist.Autoscale.Tests.Cloud.OpenStack;

/// <summary>The check of a launch configuration. This Nova has no lookup routes, like one behind a strict gateway.</summary>
public sealed partial class OpenStackCloudSpec
{
    [Theory]
    [InlineData("imageRef", "null", CloudOutcome.Refused, "requires imageRef")]
    [InlineData("imageRef", "\"debian\"", CloudOutcome.Refused, "must be an ID")]
    [InlineData("keyname", "\"ada\"", CloudOutcome.Refused, "keyname is unknown")]
    [InlineData("networks", """["private"]""", CloudOutcome.Refused, "networks must be")]
    [InlineData("metadata", """{"port":80}""", CloudOutcome.Refused, "metadata.port")]
    [InlineData("networks", """[{"uuid":"a"}]""", CloudOutcome.Unknown, "could not check flavorRef")]
    public async Task Only_a_certain_mistake_rejects_a_launch_configuration(string field, string value, CloudOutcome outcome, string error)
    {
        var launch = JsonNode.Parse(Launch)!;
        launch["args"]!["server"]![field] = JsonNode.Parse(value);

        var answer = await _cloud.Launches.CheckAsync(Encoding.UTF8.GetBytes(launch.ToJsonString()));

        Assert.Equal(outcome, answer.Outcome);
        Assert.Contains(error, answer.Error, StringComparison.Ordinal);
    }
}
