using System.Text.Json.Nodes;
using ActorDist.Harness.Applications;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Applications;

/// <summary>Keeps the copies of an application's builds in the cluster's folder.</summary>
internal static class AppBuilds
{
    private const string FolderName = "app-builds";
    private const string Prefix = "build-";

    private static string Agent => Path.Combine(AppContext.BaseDirectory, "ActorDist.Agent.dll");

    /// <summary>Builds each project once, and returns one build per entry.</summary>
    public static async Task<IReadOnlyList<AppBuild>> CompileAsync(IReadOnlyList<string> projects, CancellationToken cancellation)
    {
        var builds = new Dictionary<string, AppBuild>(StringComparer.Ordinal);
        foreach (var project in projects.Distinct(StringComparer.Ordinal))
            builds[project] = await AppCompiler.BuildAsync(project, cancellation);
        return [.. projects.Select(project => builds[project])];
    }

    /// <summary>Makes the next start of each node use the current sources. It does nothing for ActorDist nodes.</summary>
    /// <param name="home">The cluster. The caller must not hold its lock.</param>
    /// <param name="isForced">Whether to build even if no known source file has changed.</param>
    /// <param name="cancellation">Ends the build.</param>
    /// <exception cref="ClusterException">The build failed. Nothing was changed.</exception>
    public static async Task RefreshAsync(ClusterHome home, bool isForced, CancellationToken cancellation)
    {
        if (home.Spec.App is not { } app || (!isForced && app.Builds.All(IsCurrent)))
            return;

        var builds = await CompileAsync([.. app.Builds.Select(build => build.Project)], cancellation);
        using (await home.LockAsync(cancellation))
        {
            if (home.Spec.App is not { } latest || !string.Equals(latest.Name, app.Name, StringComparison.Ordinal))
                throw new ClusterException($"The cluster in {home.Folder} was replaced during the build. Repeat the command.");
            home.Save(Install(home, home.Spec with { App = latest with { Builds = builds } }));
        }
    }

    /// <summary>
    /// Copies fresh builds into the cluster's folder, and returns the spec that runs the copies. It deletes the copies that are no longer
    /// used. The caller must hold the lock.
    /// </summary>
    public static ClusterSpec Install(ClusterHome home, ClusterSpec spec)
    {
        if (spec.App is { } checkedApp)
            RequireValidLaunch(home, spec, checkedApp);
        DeleteUnused(home);
        if (spec.App is not { } app)
            return spec;

        var copies = app.Builds.DistinctBy(build => build.Project, StringComparer.Ordinal)
            .ToDictionary(build => build.Project, build => Copy(home, build), StringComparer.Ordinal);
        return spec with { App = app with { Builds = [.. app.Builds.Select(build => copies[build.Project])] } };
    }

    /// <exception cref="ClusterException">An argument, variable or setting has an unknown placeholder, or is not HOCON.</exception>
    public static void RequireValidLaunch(ClusterHome home, ClusterSpec spec, AppSpec app)
    {
        foreach (var node in spec.Nodes)
        {
            var hocon = new AppLaunch(home.Folder, app, spec.Nodes, spec.Settings, node, spec.Seeds()).Hocon;
            try
            {
                _ = Akka.Configuration.ConfigurationFactory.ParseString(hocon);
            }
            catch (Exception e) when (e is FormatException or Akka.Configuration.ConfigurationException)
            {
                throw new ClusterException($"'{hocon}' is not valid HOCON: {e.Message} Put a value with special characters in quotes.", e);
            }
        }
    }

    private static bool IsCurrent(AppBuild build)
    {
        var config = Path.ChangeExtension(build.Assembly, "runtimeconfig.json");
        if (!File.Exists(config))
            return false;

        var agent = JsonNode.Parse(File.ReadAllText(config))!["runtimeOptions"]!["configProperties"]!["STARTUP_HOOKS"];
        return string.Equals($"{agent}", Agent, StringComparison.Ordinal)
            && string.Equals(build.Fingerprint, SourceFiles.FingerprintOf(build.Project), StringComparison.Ordinal);
    }

    private static AppBuild Copy(ClusterHome home, AppBuild build)
    {
        var folder = Path.Combine(home.Folder, FolderName, $"{Prefix}{Guid.NewGuid():N}");
        foreach (var file in Directory.EnumerateFiles(build.Folder, "*", SearchOption.AllDirectories))
        {
            var target = Path.Combine(folder, Path.GetRelativePath(build.Folder, file));
            Directory.CreateDirectory(Path.GetDirectoryName(target)!);
            File.Copy(file, target);
        }

        var copy = build with { Assembly = Path.Combine(folder, Path.GetFileName(build.Assembly)) };
        AddAgent(Path.ChangeExtension(copy.Assembly, "runtimeconfig.json"));
        return copy;
    }

    /// <summary>Makes the copy load the agent, and run on the frameworks that the agent requires.</summary>
    private static void AddAgent(string runtimeConfig)
    {
        var config = JsonNode.Parse(File.ReadAllText(runtimeConfig))!;
        var options = config["runtimeOptions"]!.AsObject();
        options.Remove("framework");
        options["frameworks"] = new JsonArray(Framework("Microsoft.NETCore.App"), Framework("Microsoft.AspNetCore.App"));
        var properties = options["configProperties"] ??= new JsonObject();
        properties["STARTUP_HOOKS"] = Agent;
        properties["System.StartupHookProvider.IsSupported"] = true;
        properties["System.Text.Json.JsonSerializer.IsReflectionEnabledByDefault"] = true;
        File.WriteAllText(runtimeConfig, config.ToJsonString());

        static JsonObject Framework(string name) => new() { ["name"] = name, ["version"] = $"{Environment.Version.Major}.0.0" };
    }

    private static void DeleteUnused(ClusterHome home)
    {
        var copies = new DirectoryInfo(Path.Combine(home.Folder, FolderName));
        if (!copies.Exists)
            return;

        var saved = File.Exists(home.SpecFile) ? home.Spec.App?.Builds ?? [] : [];
        var used = home.Alive.Select(node => node.Build).OfType<AppBuild>().Concat(saved).Select(build => Path.GetFileName(build.Folder));
        foreach (var copy in copies.GetDirectories($"{Prefix}*").ExceptBy(used, copy => copy.Name, StringComparer.Ordinal))
            copy.Delete(recursive: true);
    }
}
