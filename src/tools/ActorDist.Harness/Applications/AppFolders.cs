using System.Text.Json.Nodes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Harness.Applications;

/// <summary>The files of one node of an application. They outlast its builds, so the node keeps what it wrote.</summary>
/// <param name="node">The node's folder.</param>
internal sealed class AppFolders(string node)
{
    /// <summary>The folder in an ActorDist node's data that outlasts a fresh start.</summary>
    public const string Backups = "backups";

    /// <summary>Where those backups wait while an application uses the node's folder.</summary>
    private readonly string _backupsAside = Path.Combine(node, "actordist-backups");

    /// <summary>Its working directory and content root.</summary>
    public string Data { get; } = Path.Combine(node, "data");

    /// <summary>Its copy of the build's output.</summary>
    public string Program { get; } = Path.Combine(node, "program");

    /// <summary>The build's runtime settings, with the agent added.</summary>
    public string RuntimeConfig { get; } = Path.Combine(node, "runtimeconfig.json");

    /// <summary>Whether this is an application's node.</summary>
    public bool IsInstalled => File.Exists(new CopiedFolder(Program).RecordFile);

    /// <summary>Gives the node a build. It must not be running.</summary>
    /// <returns>The files that the build has changed, but that stay as the application wrote them.</returns>
    /// <exception cref="ClusterException">The backups of an earlier node cannot be set aside.</exception>
    public IReadOnlyList<string> Install(AppBuild build)
    {
        var entries = Directory.CreateDirectory(Data).EnumerateFileSystemInfos().Take(2).ToList();
        if (!IsInstalled && entries is [DirectoryInfo { Name: Backups } backups])
        {
            if (Directory.Exists(_backupsAside))
                throw new ClusterException($"{backups.FullName} and {_backupsAside} both hold earlier backups. Move one of them away.");

            backups.MoveTo(_backupsAside);
            Console.Error.WriteLine($"note: the earlier cluster's backups are in {_backupsAside} until the next --fresh.");
        }

        var program = new CopiedFolder(Program).UpdateFrom(build.Folder).Select(name => Path.Combine(Program, name));
        var content = build.Content is null ? [] : new CopiedFolder(Data).UpdateFrom(build.Content);
        File.WriteAllText(RuntimeConfig, RuntimeConfigWith(build, Path.Combine(AppContext.BaseDirectory, "ActorDist.Agent.dll")));
        return [.. program, .. content.Select(name => Path.Combine(Data, name))];
    }

    /// <summary>Deletes the rest of an application's node. <see cref="Data"/> must have been deleted.</summary>
    public void DeleteProgram()
    {
        if (!IsInstalled)
            return;

        if (Directory.Exists(Program))
            Directory.Delete(Program, recursive: true);
        File.Delete(RuntimeConfig);
        File.Delete(new CopiedFolder(Data).RecordFile);
        File.Delete(new CopiedFolder(Program).RecordFile);
        if (Directory.Exists(_backupsAside))
            Directory.Move(_backupsAside, Path.Combine(Directory.CreateDirectory(Data).FullName, Backups));
    }

    /// <summary>Makes a program load a startup hook of the lab, and run on the frameworks that the lab requires.</summary>
    public static string RuntimeConfigWith(AppBuild build, string hook)
    {
        var config = JsonNode.Parse(File.ReadAllText(Path.ChangeExtension(build.Assembly, "runtimeconfig.json")))!;
        var options = config["runtimeOptions"]!.AsObject();
        options.Remove("framework");
        options["frameworks"] = new JsonArray(Framework("Microsoft.NETCore.App"), Framework("Microsoft.AspNetCore.App"));
        var properties = options["configProperties"] ??= new JsonObject();
        properties["STARTUP_HOOKS"] = hook;
        properties["System.StartupHookProvider.IsSupported"] = true;
        properties["System.Text.Json.JsonSerializer.IsReflectionEnabledByDefault"] = true;
        return config.ToJsonString();

        static JsonObject Framework(string name) => new() { ["name"] = name, ["version"] = $"{Environment.Version.Major}.0.0" };
    }
}
