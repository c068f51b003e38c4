using System.Net.Http.Json;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace ActorDist.Autoscale.Cloud.OpenStack;

/// <summary>Parses OpenStack error bodies, which have the form <c>{"faultName": {"message": "..."}}</c>.</summary>
internal static class OpenStackError
{
    /// <summary>Returns the error message, or the HTTP status if the body has none, as in a proxy's response.</summary>
    public static async Task<string> OfAsync(HttpResponseMessage reply, CancellationToken cancellation)
    {
        try
        {
            var (name, fault) = (await reply.Content.ReadFromJsonAsync<JsonObject>(cancellation))?.FirstOrDefault() ?? default;
            return fault is JsonObject said && said["message"] is { } message ? $"{name}: {message}" : $"HTTP {(int)reply.StatusCode}";
        }
        catch (Exception e) when (e is JsonException or NotSupportedException)
        {
            return $"HTTP {(int)reply.StatusCode}";
        }
    }
}
