using System.Security.Cryptography;
using System.Text.Json;
using ActorDist.Autoscale.Cloud;
using ActorDist.Autoscale.Cloud.OpenStack;
using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.Palettes;
using ActorDist.Node.Http;

namespace ActorDist.Node.Capabilities.Autoscale;

/// <summary>Validates a launch configuration against the node's cloud before it is saved.</summary>
internal sealed class LaunchReader(ScalingGroups groups, ICloud? cloud = null) : ILaunchReader
{
    public string? WarningIfAbsent => cloud is OpenStackCloud ? "The group gets no servers until you run 'autoscale set-launch'." : null;

    public async Task<(byte[] Launch, string? Warning)> ReadAsync(string json, string? key)
    {
        try
        {
            var launch = DefinitionReader.Launch(JsonBody.Parse(json));
            return (launch, await CheckAsync(launch, key));
        }
        catch (JsonException e)
        {
            throw new FormatException($"'launch' must be JSON. To pass a file, write --launch \"$(cat FILE)\". {e.Message}", e);
        }
        catch (OtterRefusalException e)
        {
            throw new FormatException(e.Message, e);
        }
    }

    /// <summary>Returns a warning if the cloud cannot be asked. Groups must remain editable during its outage.</summary>
    /// <exception cref="OtterRefusalException">The cloud could not create such a server.</exception>
    public async Task<string?> CheckAsync(byte[] launch, string? key)
    {
        if (cloud is not OpenStackCloud nova)
            return null;
        var answer = CloudAnswer.Done;
        var rejection = await groups.Store.CheckOnceAsync($"launch {Convert.ToHexString(SHA256.HashData(launch))}", key, async () =>
        {
            answer = await nova.Launches.CheckAsync(launch);
            return answer.Outcome is CloudOutcome.Refused ? answer.Error : null;
        });
        if (rejection is not null)
            throw DefinitionReader.InvalidLaunch(rejection);
        return answer.Outcome is CloudOutcome.Done ? null : answer.Error;
    }
}
