using System.CommandLine;
using ActorDist.Harness.Applications;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Applications;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Launcher;

/// <summary>The options of <c>cluster up</c> that run a user's application instead of ActorDist nodes.</summary>
internal sealed class AppOptions
{
    private const int DefaultNodes = 3;

    private readonly Option<string[]> _projects = Repeatable(
        "--app",
        "Build and run your own Akka.NET application: a project file or its folder, or a folder whose actordist.json has groups. "
            + "If repeated, the nodes take turns.",
        "PROJECT");

    private readonly Option<string[]> _arguments = Repeatable(
        "--arg",
        "An argument of the application. May be repeated. Here, in --env and in --set, each node gets its own {name} (n2), "
            + "{number} (2), {port} (Akka), {http}, {seeds} (host:port,...) and {data} (its working directory). "
            + "{port:NAME} is a further free port, {ports} lists all Akka ports, and {shared} is a folder for all nodes. "
            + "{n1.port}, {n1.http} and {n1.port:NAME} are ports of n1, and {endpoints:NAME} lists host:port of all members. "
            + "{{word}} gives the text {word}.",
        "WORD");

    private readonly Option<string[]> _variables = Repeatable(
        "--env", "An environment variable of the application. May be repeated.", "NAME=VALUE");

    private readonly Option<string[]> _roles = Repeatable(
        "--role", "Replace the Akka roles of one node of the application, as in n3=worker,web. May be repeated.", "NODE=ROLES");

    private readonly Option<string?> _launchProfile = new("--launch-profile")
    {
        Description = "A profile in the application's launchSettings.json. Default: its first, as with dotnet run. If nothing names an "
            + "environment, the application runs as Development.",
        HelpName = "NAME",
    };

    private readonly Option<string[]> _dependencies = Repeatable(
        "--dependency",
        "A server that the application uses, as in db=127.0.0.1:5432. Each node reaches it through a link that faults can cut or slow, "
            + "at {host:db} and {port:db}. A connection string with that address is redirected. May be repeated.",
        "NAME=HOST:PORT");

    private readonly Option<bool> _ownJoin = new("--own-join")
    {
        Description = "Let the application join by its own seeds or by Cluster Bootstrap, so that its split brains can happen.",
    };

    private readonly Option<bool> _stockAkka = new("--stock-akka")
    {
        Description = "Do not rewrite the lab's copy of Akka. The application's messages are then not counted or followed.",
    };

    public IReadOnlyList<Option> All => [_projects, _launchProfile, _arguments, _variables, _roles, _dependencies, _ownJoin, _stockAkka];

    public bool IsTyped(ParseResult parsed) => parsed.GetRequiredValue(_projects).Length > 0;

    /// <summary>The application, with builds that name only their projects and groups. Null without <c>--app</c>.</summary>
    /// <exception cref="ClusterException">An option is invalid.</exception>
    public AppSpec? Read(ParseResult parsed, ClusterHome home)
    {
        var builds = NodeGroups.Find(parsed.GetRequiredValue(_projects));
        if (builds.Count == 0)
        {
            return All.FirstOrDefault(option => parsed.GetResult(option) is { Implicit: false }) is { } stray
                ? throw new ClusterException($"{stray.Name} requires --app.")
                : null;
        }

        foreach (var build in builds)
            RequireHomeOutside(build.Project, home);
        var variables = parsed.GetRequiredValue(_variables);
        if (Array.Find(variables, variable => variable.IndexOf('=', StringComparison.Ordinal) < 1) is { } wrong)
            throw new ClusterException($"--env takes NAME=VALUE; got '{wrong}'.");
        var roles = parsed.GetRequiredValue(_roles);
        foreach (var given in roles)
        {
            if (given.Split('=', 2) is not [var node, _])
                throw new ClusterException($"--role takes NODE=ROLES, as in n3=worker; got '{given}'.");
            _ = NodeSpec.NumberOf(node);
        }

        var files = AppFile.AllOf(builds);
        return new AppSpec(builds, parsed.GetRequiredValue(_arguments), variables, roles)
        {
            LaunchProfile = parsed.GetValue(_launchProfile),
            Dependencies = AppDependencies.Read(files, parsed.GetRequiredValue(_dependencies)),
            OwnJoin = parsed.GetValue(_ownJoin) || files.Any(file => file.OwnJoin),
            KeepsStockAkka = parsed.GetValue(_stockAkka),
        };
    }

    /// <summary>The cluster that runs an application. It has no cloud, and only the user's own settings.</summary>
    /// <exception cref="ClusterException">A setting is not path=value, or the count is not that of the groups.</exception>
    public static ClusterSpec SpecOf(AppSpec app, int? count, bool freePorts, string[] settings)
    {
        if (Array.Find(settings, setting => setting.IndexOf('=', StringComparison.Ordinal) < 1) is { } wrong)
            throw new ClusterException($"--set takes path=value; got '{wrong}'.");

        if (count is not null && app.GroupedNodes is { } total && count != total)
            throw new ClusterException($"The groups in {AppFile.Name} have {total} nodes, not {count}. Omit the number, or edit a count.");

        var spec = ClusterSpec.Of(count ?? app.GroupedNodes ?? DefaultNodes, "demo", freePorts, settings);
        return spec with
        {
            App = app,
            Nodes = [.. spec.Nodes.Select(node => node.ForApplication())],
            DashboardPort = freePorts ? FreePorts.Next() : DashboardProcess.DefaultPort,
        };
    }

    /// <summary>For each option that describes the processes, whether an existing cluster already has its value.</summary>
    public (Option Option, bool IsInEffect)[] Compare(ParseResult parsed, AppSpec? kept) =>
    [
        (_launchProfile, string.Equals(parsed.GetValue(_launchProfile), kept?.LaunchProfile, StringComparison.Ordinal)),
        (_stockAkka, parsed.GetValue(_stockAkka) == kept?.KeepsStockAkka),
        (_arguments, parsed.GetRequiredValue(_arguments).SequenceEqual(kept?.Arguments ?? [], StringComparer.Ordinal)),
        (_variables, !parsed.GetRequiredValue(_variables).Except(kept?.Variables ?? [], StringComparer.Ordinal).Any()),
        (_roles, !parsed.GetRequiredValue(_roles).Except(kept?.Roles ?? [], StringComparer.Ordinal).Any()),
        (_dependencies, !AppDependencies.Read([], parsed.GetRequiredValue(_dependencies)).Except(kept?.Dependencies ?? []).Any()),
        (_ownJoin, kept?.OwnJoin is true),
    ];

    private static Option<string[]> Repeatable(string name, string description, string helpName) =>
        new(name) { Description = description, HelpName = helpName, DefaultValueFactory = _ => [] };

    /// <summary>MSBuild would take the copies of earlier builds for content. It skips folders whose name starts with a dot.</summary>
    private static void RequireHomeOutside(string project, ClusterHome home)
    {
        var path = Path.GetRelativePath(Path.GetDirectoryName(project)!, home.Folder);
        var isSkipped = path is not "." && path.Split(Path.DirectorySeparatorChar).Any(part => part.StartsWith('.'));
        if (!isSkipped && !Path.IsPathRooted(path))
            throw new ClusterException($"The cluster's folder {home.Folder} would become part of {project}. Pass another --home.");
    }
}
