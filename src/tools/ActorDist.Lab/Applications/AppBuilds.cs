using ActorDist.Harness.Applications;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Applications;

/// <summary>Chooses the builds of an application that a cluster gives to a node without one.</summary>
internal static class AppBuilds
{
    /// <summary>Builds each project once, and returns one build per entry.</summary>
    public static async Task<IReadOnlyList<AppBuild>> CompileAsync(AppSpec app, CancellationToken cancellation)
    {
        // A mistake in a file is reported before the slow builds.
        var wanted = app.Builds.Select(NodeGroups.WithCurrentSettings).ToList();
        var compiled = new Dictionary<string, AppBuild>(StringComparer.Ordinal);
        foreach (var project in app.Builds.Select(build => build.Project).Distinct(StringComparer.Ordinal))
            compiled[project] = await AppCompiler.BuildAsync(project, app.LaunchProfile, cancellation);

        var builds = wanted.ConvertAll(
            build => compiled[build.Project] with { Arguments = build.Arguments, Variables = build.Variables, Group = build.Group });
        builds.ForEach(AppCompiler.RequireAkka);
        return builds;
    }

    /// <summary>Builds the current sources. Nodes keep their own builds. It does nothing for ActorDist nodes.</summary>
    /// <param name="home">The cluster. The caller must not hold its lock.</param>
    /// <param name="cancellation">Ends the build.</param>
    /// <exception cref="ClusterException">The build failed. Nothing was changed.</exception>
    public static async Task RebuildAsync(ClusterHome home, CancellationToken cancellation)
    {
        if (home.Spec.App is not { } app)
            return;

        var builds = await CompileAsync(app, cancellation);
        using (await home.LockAsync(cancellation))
        {
            if (home.Spec.App is not { } latest || !string.Equals(latest.Name, app.Name, StringComparison.Ordinal))
                throw new ClusterException($"The cluster in {home.Folder} was replaced during the build. Repeat the command.");

            var spec = Install(home, home.Spec with { App = latest with { Builds = builds } });
            var isNew = !spec.App!.Builds.Zip(latest.Builds).All(pair => pair.First.IsSameAs(pair.Second));

            // A build at which a restart stopped is nothing to return to.
            var ranEverywhere = home.Nodes.All(node => node.Build?.IsSameAs(latest.BuildOf(node.Spec.Number)) is not false);
            home.Save(isNew && ranEverywhere ? spec with { App = spec.App with { Previous = latest.Builds } } : spec);
        }
    }

    /// <summary>Makes the previous builds the latest.</summary>
    /// <exception cref="ClusterException">There are none.</exception>
    public static async Task RevertAsync(ClusterHome home, CancellationToken cancellation)
    {
        using (await home.LockAsync(cancellation))
        {
            if (home.Spec.App is not { } app)
                throw new ClusterException("--previous applies only to a cluster that was started with --app.");
            if (app.Previous is null)
                throw new ClusterException($"{app.Name} has run only one build in this cluster, so there is no previous one.");
            home.Save(home.Spec with { App = app with { Builds = app.Previous } });
        }
    }

    /// <summary>
    /// Takes snapshots of fresh builds, and returns the spec that runs them. It deletes the snapshots that are no longer used. The caller
    /// must hold the lock.
    /// </summary>
    public static ClusterSpec Install(ClusterHome home, ClusterSpec spec)
    {
        var snapshots = new BuildSnapshots(home);
        if (spec.App is { } app)
        {
            spec = AppPorts.Assign(spec);
            RequireValidLaunch(home, spec);
            var taken = app.Builds.DistinctBy(build => build.Origin)
                .ToDictionary(build => build.Origin, build => snapshots.Take(build, app.KeepsStockAkka));
            spec = spec with { App = app with { Builds = [.. app.Builds.Select(build => taken[build.Origin])] } };
        }

        var saved = File.Exists(home.SpecFile) ? home.Spec.App : null;
        var running = home.Nodes.Select(node => node.Build).OfType<AppBuild>();
        snapshots.DeleteExcept([.. spec.App?.Builds ?? [], .. saved?.Builds ?? [], .. saved?.Previous ?? [], .. running]);
        return spec;
    }

    /// <exception cref="ClusterException">An argument, variable or setting has an unknown placeholder, or is not HOCON.</exception>
    public static void RequireValidLaunch(ClusterHome home, ClusterSpec spec)
    {
        foreach (var node in spec.Nodes)
        {
            var hocon = new AppLaunch(home.Folder, spec, node, spec.App!.BuildOf(node.Number), spec.Seeds()).Hocon;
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
}
