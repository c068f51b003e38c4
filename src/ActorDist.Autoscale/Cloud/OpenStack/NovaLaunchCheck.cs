using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace ActorDist.Autoscale.Cloud.OpenStack;

/// <summary>Finds mistakes in a launch configuration without creating a server. Nova has no dry run.</summary>
internal sealed class NovaLaunchCheck(ComputeService compute, string microversion)
{
    public const string NoServer =
        "The launch configuration has no args.server. Add it with flavorRef and imageRef: see 'pbm autoscale set-launch --help'.";

    public const string NoBalancers = "Nova has no load balancers: leave args.loadBalancers out of the launch configuration.";

    /// <summary>The last microversion in which Nova looks images up in Glance for its clients.</summary>
    private const string LookupMicroversion = "2.35";

    private const int MaxMetadataLength = 255;

    /// <summary>Shorter than the timeout of other calls, because a client is waiting.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    /// <summary>The fields of a new server in microversion 2.69. Later ones add more.</summary>
    private static readonly string[] Fields =
    [
        "name", "imageRef", "flavorRef", "adminPass", "metadata", "networks", "OS-DCF:diskConfig", "accessIPv4", "accessIPv6",
        "availability_zone", "block_device_mapping", "block_device_mapping_v2", "config_drive", "key_name", "min_count", "max_count",
        "return_reservation_id", "security_groups", "user_data", "description", "tags", "trusted_image_certificates",
    ];

    private static readonly (string Field, string Route, string Noun)[] References =
        [("flavorRef", "flavors", "flavor"), ("imageRef", "images", "image"), ("key_name", "os-keypairs", "keypair")];

    /// <returns>Refused for a certain mistake, and Unknown if Nova could not be asked.</returns>
    public async Task<CloudAnswer> CheckAsync(byte[] launch)
    {
        var args = JsonNode.Parse(launch)?["args"];
        if (args?["server"] is not JsonObject server)
            return new CloudAnswer(CloudOutcome.Refused, NoServer);
        if ((args["loadBalancers"] is JsonArray { Count: > 0 } ? NoBalancers : MistakeIn(server)) is { } mistake)
            return new CloudAnswer(CloudOutcome.Refused, mistake);
        var answers = await Task.WhenAll(
            from reference in References
            let value = $"{server[reference.Field]}"
            where value.Length > 0
            select LookUpAsync(reference.Field, reference.Route, reference.Noun, value));
        return answers.Where(answer => answer.Outcome is not CloudOutcome.Done)
            .OrderBy(answer => answer.Outcome is not CloudOutcome.Refused).FirstOrDefault(CloudAnswer.Done);
    }

    private static bool IsMetadataValue(JsonNode? value) =>
        value?.GetValueKind() is JsonValueKind.String && value.ToString().EnumerateRunes().Count() <= MaxMetadataLength;

    private string? MistakeIn(JsonObject server)
    {
        var unknown = server.Select(field => field.Key).Except(Fields, StringComparer.Ordinal).FirstOrDefault();
        if (unknown is not null && microversion is "2.69")
            return $"args.server.{unknown} is unknown to Nova's microversion 2.69. Remove it, or raise compute_default_microversion.";
        var image = $"{server["imageRef"]}";
        if (image.Length == 0 && (server["block_device_mapping_v2"] ?? server["block_device_mapping"]) is null)
            return "args.server requires imageRef, or block_device_mapping_v2 to boot from a volume.";
        if (image.Length > 0 && !Guid.TryParse(image, out _))
            return $"args.server.imageRef must be an ID from 'openstack image list'; it is '{image}'.";
        if (server["networks"] is { } networks && $"{networks}" is not ("auto" or "none")
            && !(networks is JsonArray list && list.All(network => network is JsonObject)))
        {
            return """args.server.networks must be "auto", "none" or a list such as [{"uuid": "NETWORK-ID"}].""";
        }

        return (server["metadata"] as JsonObject)?.FirstOrDefault(entry => !IsMetadataValue(entry.Value)).Key is { } key
            ? $"args.server.metadata.{key} must be a string of at most {MaxMetadataLength} characters."
            : null;
    }

    private async Task<CloudAnswer> LookUpAsync(string field, string route, string noun, string value)
    {
        try
        {
            // A flavorRef may be the flavor's URL.
            var id = Uri.EscapeDataString(value.Split('/')[^1]);
            using var bound = new CancellationTokenSource(Timeout);
            using var reply = await compute.SendAsync(HttpMethod.Get, $"{route}/{id}", null, LookupMicroversion, bound.Token);
            if (reply.IsSuccessStatusCode)
                return CloudAnswer.Done;

            // A gateway that blocks the route also answers 404, but does not name the resource. Nova reads the text after a dot as a
            // format, so it may have looked for another name.
            var error = await OpenStackError.OfAsync(reply, bound.Token);
            var isAbsent = reply.StatusCode is HttpStatusCode.NotFound && error.Contains(noun, StringComparison.OrdinalIgnoreCase)
                && (!id.Contains('.', StringComparison.Ordinal) || error.Contains(value, StringComparison.Ordinal));
            return isAbsent
                ? new CloudAnswer(CloudOutcome.Refused, $"args.server.{field}: Nova has no {noun} '{value}'. See 'openstack {noun} list'.")
                : new CloudAnswer(CloudOutcome.Unknown, $"Nova could not check {field}: {error}");
        }
        catch (Exception e) when (CloudErrors.Is(e, CancellationToken.None))
        {
            return new CloudAnswer(CloudOutcome.Unknown, $"Nova could not check {field}: {CloudErrors.Reason(e)}");
        }
    }
}
