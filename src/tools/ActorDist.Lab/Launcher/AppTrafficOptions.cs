using System.CommandLine;
using ActorDist.Lab.AppChecks;
using ActorDist.Lab.Applications;
using ActorDist.Lab.Traffic;

namespace ActorDist.Lab.Launcher;

/// <summary>The options of <c>cluster traffic</c> that describe the requests to an application.</summary>
internal sealed class AppTrafficOptions
{
    private readonly CheckOptions _check = new();

    private readonly Option<string[]> _routes = new("--route")
    {
        Description = "Instead of --write and --read: any call, as \"[METHOD] /path [body]\". {id} is unique per request, {n} counts "
            + $"them, and {{key}} is n modulo {AppRoute.Keys}. If repeated, a request makes the calls in order, each to the next node.",
        DefaultValueFactory = _ => [],
    };

    private readonly Option<string?> _watch = new("--watch") { Description = "A path to read from every node each second." };

    public IReadOnlyList<Option> All => [.. _check.All, _routes, _watch];

    public AppRequests Read(ParseResult parsed)
    {
        var check = _check.Read(parsed);
        var routes = new TrafficPlan
        {
            Routes = parsed.GetRequiredValue(_routes),
            Body = check.Body,
            Headers = check.Headers,
            Retry = check.Retry,
            Expect = check.Expect,
            Watch = parsed.GetValue(_watch),
        };
        return new AppRequests(routes, check);
    }
}
