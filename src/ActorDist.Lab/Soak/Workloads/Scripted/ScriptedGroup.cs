using System.Text.Json.Nodes;
using ActorDist.Client;

namespace ActorDist.Lab.Soak.Workloads.Scripted;

/// <summary>A script's scaling group, without a cooldown. Its servers join a load balancer that has the script's name.</summary>
internal sealed class ScriptedGroup(Script script, string id)
{
    public const int Min = 1;
    public const int Max = 6;
    public const int FirstPort = 8000;

    /// <summary>Its name in the cloud.</summary>
    public string Key => $"{script.Name}/{id}";

    public string Path => $"v1.0/{script.Name}/groups/{id}";

    public static async Task<ScriptedGroup> CreateAsync(Script script, string name, string deletionOrder = "oldest-first")
    {
        var created = await script.PostAsync($"v1.0/{script.Name}/groups", new
        {
            GroupConfiguration = new { name, Cooldown = 0, MinEntities = Min, MaxEntities = Max, deletionOrder },
            LaunchConfiguration = Launch(script, FirstPort),
        });
        script.Expect("the status of creating a group", 201, created.Status);
        return new ScriptedGroup(script, $"{created.Json["group"]!["id"]}");
    }

    public static object Launch(Script script, int port) =>
        new { Type = "launch_server", Args = new { Server = new { FlavorRef = "small" }, LoadBalancers = new[] { new { LoadBalancerId = script.Name, port } } } };

    public async Task<Reply> DoAsync(HttpMethod method, string suffix, int status, object? body = null)
    {
        var reply = await script.SendAsync(method, Path + suffix, body);
        script.Expect($"the status of {method} {Path}{suffix}", status, reply.Status);
        return reply;
    }

    public async Task<JsonNode?> StateAsync() => (await script.GetAsync($"{Path}/state")).Json["group"];

    public async Task<int?> SizeAsync() => (int?)(await StateAsync())?["desiredCapacity"];

    public Task DeleteAsync() => DoAsync(HttpMethod.Delete, "?force=true", 204);
}
