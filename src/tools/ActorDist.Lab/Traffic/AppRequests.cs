using ActorDist.Harness.Applications;
using ActorDist.Lab.AppChecks;
using ActorDist.Lab.Applications;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Traffic;

/// <summary>What traffic sends to an application: the calls of a check, or else plain routes.</summary>
/// <param name="Plain">The routes, and the watched path.</param>
/// <param name="Check">The check. It is used if it has a write or a read.</param>
internal sealed record AppRequests(TrafficPlan Plain, CheckPlan Check)
{
    public bool IsChecked => Check.Write is not null || Check.Read is not null;

    /// <summary>Fills the gaps from the projects' files. Typed calls win over a file's check, and that wins over its routes.</summary>
    /// <exception cref="ClusterException">A file is invalid, or both routes and a check were typed.</exception>
    public AppRequests Complete(AppSpec app)
    {
        var hasRoutes = Plain.Routes.Count > 0;
        if (hasRoutes && IsChecked)
            throw new ClusterException("Pass either --route, or --write and --read.");

        var files = app.Builds.Select(build => AppFile.Beside(build.Project)).ToList();
        var plain = Plain.Over(files.MaxBy(file => file.Traffic.Routes.Count)!.Traffic);
        var check = Check.Over(AppFile.CheckOf(app));
        if (!hasRoutes && new AppRequests(plain, check) is { IsChecked: true } found)
            return found;
        return new AppRequests(plain, AsCheck(plain) ?? new CheckPlan());
    }

    /// <summary>A write, the read of its ID and the expected text are a check of a set whose keys each have one value.</summary>
    private CheckPlan? AsCheck(TrafficPlan plain)
    {
        if (plain is not { Routes: [var write, var read], Expect.Length: > 0 })
            return null;

        var readsOwnId = AppRoute.Parse(read) is { IsRead: true } last && last.Path.Contains("{id}", StringComparison.Ordinal);
        if (!readsOwnId || AppRoute.Parse(write).IsRead)
            return null;

        return Check with
        {
            Write = write,
            Read = read,
            Body = plain.Body,
            Headers = plain.Headers,
            Expect = plain.Expect,
            Retry = plain.Retry,
            Strict = true,
        };
    }
}
