using ActorDist.Harness.Applications;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Applications;

/// <summary>Decides which project each node runs, and with which settings from <c>actordist.json</c>.</summary>
internal static class NodeGroups
{
    /// <summary>Builds that name only their projects and groups, in the order of the nodes.</summary>
    /// <param name="given">The values of <c>--app</c>: projects, their folders, or one file with groups or its folder.</param>
    /// <exception cref="ClusterException">A project is missing, or the groups are invalid.</exception>
    public static IReadOnlyList<AppBuild> Find(IReadOnlyList<string> given)
    {
        var grouped = given.Select(FileAt).FirstOrDefault(path => path is not null && AppFile.At(path).Groups.Count > 0);
        if (grouped is null)
            return [.. given.Select(each => new AppBuild(AppCompiler.FindProject(WithoutFileName(each), "--app"), Assembly: "", [], []))];
        if (given.Count > 1)
            throw new ClusterException($"{grouped} has groups, so --app may be given only once. Add the other projects as groups.");
        return Expand(grouped);
    }

    /// <summary>The full path of the file with a build's group, or null if it has none.</summary>
    public static string? FileOf(AppBuild build) =>
        build.Group is { } group ? Path.GetFullPath(group.File, Path.GetDirectoryName(build.Project)!) : null;

    /// <summary>Adds the files' current arguments, variables and roles. Later wins: the project's, every group's, its own.</summary>
    /// <exception cref="ClusterException">A file is invalid, or no longer gives the same nodes the same projects.</exception>
    public static AppBuild WithCurrentSettings(AppBuild build)
    {
        var own = AppFile.Beside(build.Project);
        if (FileOf(build) is not { } path)
            return build with { Arguments = own.Args, Variables = own.Variables };

        var current = Expand(path).Find(each => each.Origin == build.Origin)?.Group;
        if (current is null || current.IsMember != build.IsMember || !current.Layout.Equals(build.Group!.Layout, StringComparison.Ordinal))
        {
            throw new ClusterException("A group's name, project, count or member has changed. "
                + $"To start a new cluster, run: cluster.sh up --fresh --app {Path.GetDirectoryName(path)}");
        }

        var file = AppFile.At(path);
        var plan = file.Groups[current.Name];
        AppFile[] files = current.File is AppFile.Name ? [file] : [own, file];
        return build with
        {
            Arguments = [.. files.SelectMany(each => each.Args), .. plan.Args],
            Variables = [.. files.SelectMany(each => each.Variables), .. plan.Env.Select(each => $"{each.Key}={each.Value}")],
            Group = current,
        };
    }

    private static string WithoutFileName(string given) =>
        Path.GetFileName(given) is AppFile.Name && File.Exists(given) ? Path.GetDirectoryName(Path.GetFullPath(given))! : given;

    private static string? FileAt(string given)
    {
        var path = Path.GetFullPath(given);
        if (Directory.Exists(path))
            return Path.Combine(path, AppFile.Name);
        return File.Exists(path) ? AppFile.PathBeside(path) : null;
    }

    private static List<AppBuild> Expand(string path)
    {
        List<AppBuild> builds = [];
        var groups = AppFile.At(path).Groups;
        var layout = string.Join(", ", groups.Select(group => $"{group.Key} {group.Value.Count}"));
        foreach (var (name, plan) in groups)
        {
            var field = $"In {path}, groups.{name}";
            if (plan.Count < 1 || plan.Count > NodeSpec.MaxNodes - builds.Count)
                throw new ClusterException($"{field}.count is {plan.Count}. Give at least 1, and at most {NodeSpec.MaxNodes} in all.");
            if (plan is { Member: false, Roles.Count: > 0 })
                throw new ClusterException($"{field} has roles, but is no member. Remove roles or member.");

            var location = Path.Combine(Path.GetDirectoryName(path)!, plan.Project.Replace('\\', '/'));
            var project = AppCompiler.FindProject(location, $"groups.{name}.project in {path}");
            var file = Path.GetRelativePath(Path.GetDirectoryName(project)!, path);
            var group = new AppGroup(name, file, layout, plan.Member, plan.Roles) { GetsTraffic = plan.Traffic };
            builds.AddRange(Enumerable.Repeat(new AppBuild(project, Assembly: "", [], []) { Group = group }, plan.Count));
        }

        if (builds.Count > 0 && !builds.Exists(build => build.IsMember))
            throw new ClusterException($"In {path}, every group has \"member\": false. At least one must form the Akka cluster.");
        return builds;
    }
}
