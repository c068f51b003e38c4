using System.CommandLine.Parsing;
using System.Diagnostics;
using System.Reflection;
using System.Text.Json.Nodes;
using ActorDist.Harness.Applications;
using ActorDist.Testbed.Processes;
using CliWrap;

namespace ActorDist.Lab.Applications;

/// <summary>Builds a user's project as <c>dotnet build</c> would, and checks that the lab can run the result.</summary>
internal static class AppCompiler
{
    private const int ShownErrors = 20;

    private static readonly Version OldestAkka = new(1, 5, 71);

    /// <summary>The full path of the project file that the user named, directly or by its folder.</summary>
    /// <param name="given">The path.</param>
    /// <param name="taker">The option or field that it was given to.</param>
    /// <exception cref="ClusterException">There is no such project, or there are several.</exception>
    public static string FindProject(string given, string taker = "--app")
    {
        var path = Path.GetFullPath(given);
        if (File.Exists(path) && IsProject(path))
            return path;
        if (!Directory.Exists(path))
            throw new ClusterException($"{taker} takes a project file or its folder, and '{given}' is neither.");

        var projects = Directory.GetFiles(path).Where(IsProject).Order(StringComparer.Ordinal).ToList();
        return projects switch
        {
            [var only] => only,
            [] => throw new ClusterException($"{path} has no project file. Pass the folder of the application's .csproj to {taker}."),
            _ => throw new ClusterException(
                $"{path} has several projects: {string.Join(", ", projects.Select(Path.GetFileName))}. Pass one."),
        };
    }

    /// <summary>Returns a build whose files are still in the project's folders. It lacks the settings of <c>actordist.json</c>.</summary>
    /// <exception cref="ClusterException">The build failed, or the project is not a program.</exception>
    public static async Task<AppBuild> BuildAsync(string project, string? launchProfile, CancellationToken cancellation)
    {
        if (!File.Exists(project))
            throw new ClusterException($"{project} no longer exists. To run another, use: cluster.sh up --fresh --app PROJECT");

        var profile = LaunchProfile.Of(project, launchProfile);
        var clock = Stopwatch.StartNew();
        await Console.Error.WriteLineAsync($"building {Path.GetFileName(project)} ...");
        var result = await RunAsync(project, [], cancellation);

        // A project for several frameworks has an output only for a chosen one.
        var frameworks = result["TargetFrameworks"].Split(';', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        if (result["TargetPath"].Length == 0 && frameworks.Length > 0)
            result = await RunAsync(project, ["--framework", frameworks[^1]], cancellation);

        var folder = Path.GetDirectoryName(project)!;
        var assembly = Path.GetFullPath(result["TargetPath"], folder);
        if (!File.Exists(Path.ChangeExtension(assembly, "runtimeconfig.json")))
            throw new ClusterException($"{Path.GetFileName(project)} is not a .NET program. Pass a project that dotnet run can start.");

        await Console.Error.WriteLineAsync($"built {Path.GetFileName(project)} in {clock.Elapsed.TotalSeconds:0.0} s");
        return new AppBuild(project, assembly, Arguments: [], Variables: [])
        {
            Content = Path.GetFullPath(Path.Combine(folder, result["RunWorkingDirectory"].Replace('\\', '/'))),
            Profile = profile,
            RunArguments = [.. CommandLineParser.SplitCommandLine(result["StartArguments"])],
            UserSecretsId = result["UserSecretsId"],
            Inputs = result.Inputs,
        };
    }

    /// <exception cref="ClusterException">A cluster member lacks Akka.Cluster, or the build's Akka.NET is too old.</exception>
    public static void RequireAkka(AppBuild build)
    {
        var name = Path.GetFileName(build.Project);
        if (build.IsMember && !File.Exists(Path.Combine(build.Folder, "Akka.Cluster.dll")))
        {
            throw new ClusterException($"{name} does not use Akka.Cluster. Add the package Akka.Cluster.Hosting, and call WithClustering. "
                + $"If it is meant to stay outside the cluster, put it in a group with \"member\": false in {AppFile.Name}.");
        }

        var akka = Path.Combine(build.Folder, "Akka.dll");
        if (File.Exists(akka) && AssemblyName.GetAssemblyName(akka).Version is { } version && version < OldestAkka)
            throw new ClusterException($"{name} uses Akka.NET {version.ToString(3)}. The lab requires {OldestAkka} or later.");
    }

    private static bool IsProject(string file) => Path.GetExtension(file) is ".csproj" or ".fsproj" or ".vbproj";

    private static async Task<BuildResult> RunAsync(string project, string[] options, CancellationToken cancellation)
    {
        var scratch = Directory.CreateTempSubdirectory("actordist-build-");
        try
        {
            var resultFile = Path.Combine(scratch.FullName, "result.json");
            var survey = new InputSurvey(scratch.FullName);
            string[] arguments =
            [
                "build", project, "-t:Build", "-v:quiet", "-nologo", "-tl:off", "-nodeReuse:false", "-p:SelfContained=false", .. options,
                "-getProperty:TargetPath,TargetFrameworks,RunWorkingDirectory,StartArguments,UserSecretsId",
                $"-getResultOutputFile:{resultFile}", .. survey.Options,
            ];

            // The launcher's JIT settings suit nodes. They would slow the compiler server down.
            var command = Cli.Wrap(AppLaunch.Dotnet).WithArguments(arguments).WithWorkingDirectory(Path.GetDirectoryName(project)!)
                .WithEnvironmentVariables(variables => variables
                    .Set("DOTNET_TC_CallCountThreshold", value: null)
                    .Set("DOTNET_TC_CallCountingDelayMs", value: null));
            var build = await Tool.ResultOfAsync(command, cancellation);
            if (!build.IsSuccess)
                throw new ClusterException(DescribeFailure(project, build.StandardOutput + build.StandardError));
            var properties = JsonNode.Parse(await File.ReadAllTextAsync(resultFile, cancellation))!["Properties"]!;
            return new BuildResult(properties, survey.Read(project));
        }
        finally
        {
            scratch.Delete(recursive: true);
        }
    }

    private static string DescribeFailure(string project, string output)
    {
        var lines = output.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Select(line => line.Replace($" [{project}]", "", StringComparison.Ordinal))
            .Distinct(StringComparer.Ordinal)
            .ToList();
        var errors = lines.FindAll(line => line.Contains(": error ", StringComparison.Ordinal));
        var shown = errors.Count > 0 ? errors.Take(ShownErrors) : lines.TakeLast(ShownErrors);
        var heading = $"{Path.GetFileName(project)} does not build, so no node was changed:";
        return string.Join($"{Environment.NewLine}  ", shown.Prepend(heading));
    }

    private sealed record BuildResult(JsonNode Properties, BuildInputs Inputs)
    {
        public string this[string property] => $"{Properties[property]}";
    }
}
