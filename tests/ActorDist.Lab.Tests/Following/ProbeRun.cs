using System.Diagnostics;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorDist.Harness.Applications;
using ActorDist.Lab.Following;
using ActorDist.Lab.Rewriting;
using Xunit;

namespace ActorDist.Lab.Tests.Following;

/// <summary>What ActorDist.Agent.Probe has recorded on its two nodes.</summary>
internal sealed class ProbeRun(JsonNode result)
{
    /// <summary>The probe's build, with the oldest accepted Akka in the subfolder "oldest".</summary>
    public static string Build { get; } = Path.GetFullPath(
        $"../../ActorDist.Agent.Probe/{new DirectoryInfo(AppContext.BaseDirectory).Name}", AppContext.BaseDirectory);

    public JsonNode this[string field] => result[field]!;

    public static async Task<ProbeRun> StartAsync(bool isOldest, bool rewrites)
    {
        using var copy = new TemporaryDirectory();
        foreach (var file in Directory.GetFiles(Build).Concat(isOldest ? Directory.GetFiles(Path.Combine(Build, "oldest")) : []))
            File.Copy(file, copy[Path.GetFileName(file)], overwrite: true);
        if (rewrites)
            AkkaRewriter.Rewrite(copy.Path, copy.Path);

        string[] arguments = [copy["ActorDist.Agent.Probe.dll"], copy["result.json"], $"{TestPorts.Next()}", $"{TestPorts.Next()}"];
        var start = new ProcessStartInfo(AppLaunch.Dotnet, arguments) { RedirectStandardError = true, UseShellExecute = false };
        using var probe = Process.Start(start)!;
        try
        {
            var errors = await probe.StandardError.ReadToEndAsync().WaitAsync(TimeSpan.FromMinutes(3));
            await probe.WaitForExitAsync();
            Assert.True(probe.ExitCode == 0, errors);
            return new ProbeRun(JsonNode.Parse(await File.ReadAllTextAsync(copy["result.json"]))!);
        }
        finally
        {
            probe.Kill();
            await probe.WaitForExitAsync();
        }
    }

    public RequestTrace Trace(int request) =>
        TraceJoiner.Join("n1", this["traces"][$"{request}"].Deserialize<List<NodeTrace>>(JsonSerializerOptions.Web)!);

    /// <summary>The rows of a list in both nodes' samples that have a value in a field.</summary>
    public List<JsonNode> Rows(string list, string field, string value) =>
    [
        .. this["actors"].AsArray().SelectMany(node => node![list]!.AsArray()).OfType<JsonNode>()
            .Where(row => string.Equals($"{row[field]}", value, StringComparison.Ordinal)),
    ];
}
